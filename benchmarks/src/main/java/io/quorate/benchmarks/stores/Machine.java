package io.quorate.benchmarks.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Describes the benchmark machine without identifying it. */
public final class Machine {
    private static final double KIBI_PER_GIBI = 1 << 20;

    private Machine() {}

    /**
     * Returns a one-line description.
     *
     * @param data the data directory of the stores
     */
    public static String text(Path data) {
        return String.format(
                Locale.ROOT,
                "%d cores (%s), %.0f GiB of memory, %s %s, data on %s, Java %s",
                Runtime.getRuntime().availableProcessors(),
                field("/proc/cpuinfo", "model name", System.getProperty("os.arch")),
                memoryGibi(),
                System.getProperty("os.name"),
                System.getProperty("os.version").replaceFirst("(\\d+\\.\\d+).*", "$1"),
                fileSystem(data),
                Runtime.version());
    }

    /** Returns the file system type, such as {@code ext4} or {@code tmpfs}. */
    public static String fileSystem(Path directory) {
        try {
            return Files.getFileStore(directory).type();
        } catch (IOException unknown) {
            return "an unknown file system";
        }
    }

    private static double memoryGibi() {
        String total = field("/proc/meminfo", "MemTotal", "0").replaceAll("\\D", "");
        return Long.parseLong(total) / KIBI_PER_GIBI;
    }

    private static String field(String file, String name, String otherwise) {
        return ProcessStats.text(Path.of(file))
                .lines()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(otherwise);
    }
}
