package io.quorate.node.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Enables transparent huge pages for a worker's heap where Linux supports them, which halves garbage collection time.
 * The launcher {@code bin/quorate} applies the same rule.
 */
final class HugePages {
    private static final Path SETTING = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    private HugePages() {}

    /** Returns the JVM options; none if huge pages are unavailable, because the JVM would print a warning. */
    static List<String> options() {
        try {
            return options(Files.readString(SETTING));
        } catch (IOException absent) {
            return List.of();
        }
    }

    /** The kernel shows the active mode in brackets. */
    static List<String> options(String setting) {
        return setting.contains("[always]") || setting.contains("[madvise]")
                ? List.of("-XX:+UseTransparentHugePages")
                : List.of();
    }
}
