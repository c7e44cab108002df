package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Partitioner;
import io.quorate.core.backup.BackupPlan;
import io.quorate.core.backup.Restore;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.message.BackupMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What leaders stream to a backup. */
class ReplicaBackupServiceTest {
    private final ScenarioCluster cluster = new ScenarioCluster();
    private final ScenarioScript script = new ScenarioScript(cluster);

    @BeforeEach
    void w1LeadsAndHasCommittedTwoEntries() {
        run("workers w1 w2 w3 quorum 2", "create term 1", "sync", "lead w1 term 1", "put a=1 at w1");
    }

    private void run(String... lines) {
        for (String line : lines) {
            script.run(line);
            cluster.settle();
        }
    }

    private long rounds;

    private List<String> round(String id, long covered) {
        ScenarioWorker worker = cluster.worker(id);
        worker.act(core -> core.backup(worker.now())
                .round(new BackupMessage.Round(
                        new BackupPlan("", 1, 1, 0),
                        0,
                        new RoundId(1, ++rounds),
                        Map.of(ScenarioCluster.PARTITION, new LogPosition(1, covered)),
                        List.of(),
                        List.of(),
                        true)));
        cluster.settle();
        return worker.backedUp;
    }

    @Test
    void onlyTheLeaderStreamsAndOnlyCommittedEntries() {
        assertThat(cluster.worker("w1").backedUp).isEmpty();
        assertThat(round("w2", 1)).isEmpty();
        List<String> passed = round("w1", 1);
        run("put a=2 at w1", "cut w1 w2", "cut w1 w3", "put a=3 at w1");
        assertThat(passed).containsExactly("entry 2", "end 2", "entry 3");
    }

    @Test
    void aDeposedLeaderReportsNoPositionAndItsSuccessorResumesWhereTheTargetEnds() {
        round("w2", 1);
        run(
                "wait 700ms",
                "cut w1 w2",
                "cut w1 w3",
                "fence w2 w3 term 2",
                "wait 700ms",
                "lead w2 term 2",
                "put a=2 at w2");
        assertThat(round("w1", 2)).isEmpty();
        assertThat(round("w2", 1)).containsExactly("entry 2", "entry 3", "entry 4", "end 4");
    }

    @Test
    void anUnappliedKeyBlocksARestore() {
        Restore restore = Restore.of(
                "",
                new RestorePoint.Location("", 0),
                new RestorePoint(0, 0, List.of(), Partitioner.SHA256, Optional.empty()),
                1,
                Optional.empty(),
                0);
        List<Boolean> inTheWay = new ArrayList<>();
        Consumer<WorkerCore> look =
                core -> inTheWay.add(core.backup(cluster.now()).logConflictsWith(restore, ScenarioCluster.PARTITION));
        cluster.worker("w1").act(look);
        run("cut w1 w2", "cut w1 w3", "put b=1 at w1");
        cluster.worker("w1").act(look);
        assertThat(inTheWay).containsExactly(false, true);
    }
}
