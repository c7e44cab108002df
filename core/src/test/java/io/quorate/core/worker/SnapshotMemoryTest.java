package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Snapshots during which more is written than all memory for transfers holds (ADR 59). */
class SnapshotMemoryTest {
    private static final int WRITES = 10;
    private final ScenarioCluster cluster = new ScenarioCluster();
    private final ScenarioScript script = new ScenarioScript(cluster);

    private void run(String commands) {
        Stream.of(commands.split("; ")).forEach(script::run);
    }

    private void start(long spareBytes, long storedBytes) {
        run("workers w1 w2 w3 quorum 2 retain 0 transfer 4000 borrow " + spareBytes);
        run("spare w4; spare w5; create term 1; sync; lead w1 term 1; settle");
        run("put a=1 at w1; settle; put b=2 at w1; settle; stores w1 " + storedBytes);
    }

    /** Writes about 12 KB during the snapshot, and lets the learner install only that one. */
    private void transfer(String learner) {
        run("create # term 1; sync #; hold # installs; feed # from w1 term 1".replace("#", learner));
        run("wait 1ms; settle; wait 250ms; settle");
        for (int i = 0; i < WRITES; i++) {
            run("put c=" + "3".repeat(1_000) + " at w1; settle");
        }
        run("release #; hold # installs; settle; wait 5ms; settle".replace("#", learner));
    }

    private long abortedSnapshots() {
        AtomicLong count = new AtomicLong();
        cluster.worker("w1").act(core -> count.set(core.memory.limit(1L << 30).abortedSnapshots()));
        return count.get();
    }

    @Test
    void aLargeReplicaBorrowsSpareMemoryAndReturnsIt() {
        start(16_000, 1_000_000);

        transfer("w4");
        run("expect w4 last 1-13");
        transfer("w5");
        run("expect w5 last 1-23");

        assertThat(abortedSnapshots()).isZero();
    }

    @Test
    void theSizeOfTheSnapshotCountsIfTheStoreUnderestimatesIt() {
        cluster.chunkPadding = 10_000;
        start(16_000, 100);

        transfer("w4");

        run("expect w4 last 1-13");
    }

    @ParameterizedTest
    @CsvSource({"0, 1000000", "6000, 1000000", "1000000, 6000"})
    void aSnapshotIsAbortedAboveTheSpareMemoryOrTheSizeOfTheReplica(long spareBytes, long storedBytes) {
        start(spareBytes, storedBytes);

        transfer("w4");

        assertThat(abortedSnapshots()).isPositive();
    }
}
