package io.quorate.core.controller.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Partitioner;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.BackupMessage.CommitPositions;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackupProblemsTest {
    private static final long TOKEN = 7;

    private final BackupScheduler rounds =
            new BackupScheduler(new BackupPlan("/backup", 3_600_000, 1 << 20, 0), TOKEN, 3, Partitioner.SHA256);
    private long millis;

    private void run(int count, Integer... answering) {
        Map<Integer, LogPosition> positions =
                Stream.of(answering).collect(Collectors.toMap(partition -> partition, _ -> LogPosition.START));
        for (int round = 0; round < count; round++) {
            millis += BackupScheduler.ROUND_MILLIS;
            Now now = new Now(millis * Now.NANOS_PER_MILLI, millis);
            rounds.nextRound(ClusterMap.EMPTY, RoundId.NONE, now);
            rounds.received(new CommitPositions(TOKEN, now.monotonicNanos(), positions), now);
        }
    }

    @Test
    void partitionsThatBlockRestorePointsForLongerThanAnElectionAreReported() {
        run(10, 0, 1, 2);
        run(3, 1);
        assertThat(rounds.problems()).isEmpty();

        run(3, 1);
        assertThat(rounds.problems())
                .singleElement()
                .asString()
                .startsWith("partitions 0, 2: no restore point")
                .contains("'quorate status'");

        run(1, 0, 1, 2);
        assertThat(rounds.problems()).isEmpty();
    }
}
