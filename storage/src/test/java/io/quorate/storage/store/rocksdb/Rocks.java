package io.quorate.storage.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.storage.store.StoreSamples;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waits for RocksDB in tests, and damages its files. */
public final class Rocks {
    private static final Duration BOUND = Duration.ofSeconds(20);

    private static final List<String> JOBS = List.of(
            "rocksdb.num-running-flushes",
            "rocksdb.mem-table-flush-pending",
            "rocksdb.num-running-compactions",
            "rocksdb.compaction-pending");

    private static final int MAX_COPIES = 100;

    private Rocks() {}

    /** Waits until no flush or compaction is running. */
    static void awaitQuiet(RocksStore store) {
        await(() -> JOBS.stream().mapToLong(job -> property(store, job)).sum() == 0);
    }

    /** Sums a RocksDB property over all databases and column families. */
    static long property(RocksStore store, String property) {
        return store.stores()
                .mapToLong(each -> {
                    try (var _ = each.database.enter()) {
                        return each.database.aggregatedProperty(property);
                    }
                })
                .sum();
    }

    static MaintenanceThread maintenance(RocksStore store) {
        return store.stores().findFirst().orElseThrow().database.maintenance;
    }

    /** Copies what a crash would leave, and so retries if a background task has changed any file meanwhile. */
    static void copyQuiet(RocksStore store, Path directory, Path copy) throws IOException {
        for (int attempt = 1; ; attempt++) {
            awaitQuiet(store);
            try {
                Map<Path, Long> before = sizes(directory);
                StoreSamples.copy(directory, copy);
                if (sizes(directory).equals(before)) {
                    return;
                }
            } catch (NoSuchFileException | UncheckedIOException changed) {
                // Files.walk wraps the exception for a file that is deleted under it.
                assertThat(changed instanceof UncheckedIOException ? changed.getCause() : changed)
                        .isInstanceOf(NoSuchFileException.class);
            }
            assertThat(attempt).as("inconsistent copies of %s", directory).isLessThan(MAX_COPIES);
            if (Files.exists(copy)) {
                StoreSamples.delete(copy);
            }
        }
    }

    private static Map<Path, Long> sizes(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.collect(
                    Collectors.toMap(file -> file, file -> file.toFile().length()));
        }
    }

    /** Returns the blob files, oldest first. */
    public static List<File> blobFiles(Path directory) {
        return Stream.of(Objects.requireNonNull(directory.toFile().listFiles((_, name) -> name.endsWith(".blob"))))
                .sorted()
                .toList();
    }

    /** Flips a bit in the middle of a file. */
    public static void flipABit(File damaged) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(damaged, "rw")) {
            long middle = file.length() / 2;
            file.seek(middle);
            int changed = file.read() ^ 1;
            file.seek(middle);
            file.write(changed);
        }
    }

    public static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + BOUND.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            LockSupport.parkNanos(1_000_000);
        }
    }
}
