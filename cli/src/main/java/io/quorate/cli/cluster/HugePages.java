package io.quorate.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Pages of 2 MiB for the heap of a worker, on a Linux that gives them to those who ask. Collections take half as long
 * with them (docs/performance.md). The launcher {@code bin/quorate} has the same rule for what it starts itself.
 */
final class HugePages {
    private static final Path SETTING = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    private HugePages() {}

    /** The JVM's options: none where it would only warn that the system has no such pages. */
    static List<String> options() {
        try {
            return options(Files.readString(SETTING));
        } catch (IOException absent) {
            return List.of();
        }
    }

    /** The options for a setting of the kernel, in which the choice that holds stands in brackets. */
    static List<String> options(String setting) {
        return setting.contains("[always]") || setting.contains("[madvise]")
                ? List.of("-XX:+UseTransparentHugePages")
                : List.of();
    }
}
