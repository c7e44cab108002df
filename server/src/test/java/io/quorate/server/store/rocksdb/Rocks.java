package io.quorate.server.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

/** Waits for RocksDB in tests. */
final class Rocks {
    private static final Duration BOUND = Duration.ofSeconds(20);

    private static final List<String> JOBS = List.of(
            "rocksdb.num-running-flushes",
            "rocksdb.mem-table-flush-pending",
            "rocksdb.num-running-compactions",
            "rocksdb.compaction-pending");

    private Rocks() {}

    /** Waits until no flush or compaction is running, so that the directory can be copied file by file. */
    static void awaitQuiet(DatabaseStore store) {
        long deadline = System.nanoTime() + BOUND.toNanos();
        while (JOBS.stream().mapToLong(store::property).sum() > 0) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            Thread.onSpinWait();
        }
    }
}
