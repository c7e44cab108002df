package io.quorate.core.controller.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Partitioner;
import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.BackupFile.FullBackup;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.message.BackupMessage.CommitPositions;
import io.quorate.core.message.BackupMessage.Stored;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackupProblemsTest {
    private static final long TOKEN = 7;
    private static final Member W1 = new Member("w1", new UUID(0, 1));

    private final BackupScheduler rounds =
            new BackupScheduler(new BackupPlan("/backup", 3_600_000, 1 << 20, 0), TOKEN, 3, Partitioner.SHA256);
    private Optional<Member> leader = Optional.of(W1);
    private boolean workerResponds = true;
    private long index;
    private long millis;

    private ClusterMap map() {
        Map<Integer, PartitionRoute> routes = Stream.of(0, 1, 2)
                .collect(Collectors.toMap(
                        number -> number,
                        number -> new PartitionRoute(
                                number, 1, leader, 1, new Configuration(List.of(W1), 1), List.of())));
        return new ClusterMap(1, Optional.empty(), 3, 1, 1, routes, Map.of("w1", new WorkerAddress("", "")));
    }

    private Now now() {
        return new Now(millis * Now.NANOS_PER_MILLI, millis);
    }

    private void run(int count, Integer... answering) {
        for (int round = 0; round < count; round++) {
            millis += BackupScheduler.ROUND_MILLIS;
            rounds.nextRound(map(), RoundId.NONE, now());
            if (workerResponds) {
                rounds.received("w1", new Stored(TOKEN, List.of(), 0, false, ""), now());
            }
            Map<Integer, LogPosition> positions = Stream.of(answering)
                    .collect(Collectors.toMap(partition -> partition, _ -> new LogPosition(1, index)));
            rounds.received(new CommitPositions(TOKEN, now().monotonicNanos(), positions), RedisConfig.NONE, now());
        }
    }

    private List<String> problems() {
        return rounds.problems(map());
    }

    /** Catalogues the new restore points, and full backups of all partitions at an index. */
    private void catalogue(long fullIndex) {
        List<BackupFile> files = Stream.of(0, 1, 2)
                .<BackupFile>map(number -> new FullBackup(
                        "copy", 1, 1, number, new LogPosition(1, fullIndex), 0, ClockOffset.NONE, millis))
                .toList();
        rounds.written(new CatalogPage(files, rounds.unwritten().restorePoints()), now());
    }

    @Test
    void partitionsThatBlockRestorePointsForLongerThanAnElectionAreReported() {
        run(10, 0, 1, 2);
        leader = Optional.empty();
        run(3, 1);
        assertThat(problems()).isEmpty();

        run(3, 1);
        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("partitions 0, 2: no restore point")
                .contains("there is no leader", "'quorate status'");

        run(1, 0, 1, 2);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aPartitionWithALeaderIsNotSaidToLackOne() {
        run(6, 0, 1);
        assertThat(problems()).singleElement().asString().contains("partition 2", "does not reach a quorum");

        workerResponds = false;
        run(7, 0, 1);
        assertThat(problems()).singleElement().asString().contains("the leader, w1, does not respond");
    }

    @Test
    void partitionsThatMissDifferentRoundsAreReported() {
        for (int round = 0; round < 6; round++) {
            run(1, 0, 1 + round % 2);
        }
        assertThat(problems()).singleElement().asString().startsWith("partitions 1, 2: no restore point");
    }

    @Test
    void lostEntriesAreReportedUntilAFullBackupReplacesThem() {
        run(1, 0, 1, 2);
        catalogue(0);
        index = 5;
        run(10, 0, 1, 2);
        assertThat(problems()).singleElement().asString().contains("partitions 0, 1, 2", "not reached the target");

        catalogue(5);
        run(1, 0, 1, 2);
        assertThat(problems()).isEmpty();
    }

    @Test
    void theNewestPointAdvancesWhileUploadsAreFarBehind() {
        for (index = 31; index < 200; index++) {
            run(1, 0, 1, 2);
            catalogue(index - 30);
        }
        assertThat(rounds.newest().orElseThrow().positions().getFirst().index()).isGreaterThan(130);
    }
}
