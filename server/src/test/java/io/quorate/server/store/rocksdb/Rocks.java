package io.quorate.server.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.FeatureLevel;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Waits for RocksDB in tests, and damages its files. */
public final class Rocks {
    private static final Duration BOUND = Duration.ofSeconds(20);

    private static final List<String> JOBS = List.of(
            "rocksdb.num-running-flushes",
            "rocksdb.mem-table-flush-pending",
            "rocksdb.num-running-compactions",
            "rocksdb.compaction-pending");

    private Rocks() {}

    /** Waits until no flush or compaction is running, so that the directory can be copied file by file. */
    static void awaitQuiet(DatabaseStore store) {
        await(() -> JOBS.stream().mapToLong(store::property).sum() == 0);
    }

    /** Raises the feature level, and waits until large values go to blob files. */
    public static void enableBlobs(RocksStore store) {
        store.featureLevel(FeatureLevel.V0_4);
        await(() -> store.stores().allMatch(DatabaseStore::writesBlobs));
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

    static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + BOUND.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            LockSupport.parkNanos(1_000_000);
        }
    }
}
