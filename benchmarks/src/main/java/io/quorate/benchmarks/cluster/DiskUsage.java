package io.quorate.benchmarks.cluster;

import java.io.File;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Measures the files of a running cluster. */
public final class DiskUsage {
    private DiskUsage() {}

    /** Returns the total size of the files, ignoring any that are deleted concurrently. */
    public static long bytes(Path directory) {
        return bytes(directory.toFile());
    }

    private static long bytes(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(DiskUsage::bytes).sum();
    }
}
