package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Partitioner;
import io.quorate.core.backup.Restore;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.controller.backup.RestoreScheduler;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.port.AdminRequest;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that partitions have no leader while a restore replaces their state. */
class RestoreScenarioTest {
    private static final RestorePoint RESTORE_POINT = new RestorePoint(
            0, 0, List.of(new LogPosition(90, 5), new LogPosition(3, 700)), Partitioner.SHA256, Optional.empty());

    private final TestCluster cluster = TestCluster.of(2, 4, 3, 2).upgraded();
    private final Restore checking =
            Restore.of("/b", new RestorePoint.Location("", 0), RESTORE_POINT, 1, Optional.empty(), 1_800_000_000_000L);

    private void decide(Restore next) {
        cluster.input(new ControllerInput.AdminRequested(
                0, new AdminRequest.SetBackup(cluster.state().backup().withRestore(next))));
        cluster.run(1_000);
    }

    private void response(RestoreScheduler rounds, Member member, String problem) {
        rounds.received(
                member.worker(),
                new BackupMessage.RestoreProgress(
                        rounds.restore, member.disk(), problem.isEmpty() ? List.of(0, 1) : List.of(), problem),
                cluster.now());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void partitionsWaitUnderAnyControllerAndThenServeInATermAboveTheOldOnes(boolean refused) {
        decide(checking);
        assertThat(cluster.allWritable()).isTrue();
        decide(checking.advanced());
        cluster.failOver();
        cluster.run(20_000);
        assertThat(cluster.writable(0) || cluster.writable(1)).isFalse();
        decide(
                refused
                        ? checking.rejected("in use")
                        : checking.advanced().advanced().advanced());
        cluster.until(10_000, TestCluster::allHealthy);
        assertThat(cluster.controller.maintenance().rollbacks())
                .isEqualTo(refused ? List.of() : List.of("restored from a backup in term 1800000000000000"));
        assertThat(cluster.partition(0).term()).isGreaterThan(1_800_000_000_090L);
    }

    @Test
    void aStageWaitsForEveryReplicaOnItsOwnDisk() {
        RestoreScheduler rounds = new RestoreScheduler(checking, cluster.state(), cluster.now());
        List<Member> members = List.copyOf(rounds.nextRound().keySet());
        members.stream().skip(1).forEach(member -> response(rounds, member, ""));
        response(rounds, new Member(members.getFirst().worker(), new UUID(9, 9)), "");
        assertThat(rounds.next(cluster.now())).isEmpty();
        response(rounds, members.getFirst(), "");
        assertThat(rounds.next(cluster.now())).contains(checking.advanced());
    }

    @Test
    void anErrorOrTimeoutAbortsTheRestoreOnlyBeforeDataIsReplaced() {
        for (Restore restore : List.of(checking.advanced(), checking.advanced().advanced())) {
            RestoreScheduler troubled = new RestoreScheduler(restore, cluster.state(), cluster.now());
            RestoreScheduler silent = new RestoreScheduler(restore, cluster.state(), cluster.now());
            response(troubled, troubled.nextRound().keySet().iterator().next(), "no key");
            var expected = Optional.of(Restore.Stage.REFUSED).filter(_ -> restore.stage() == Restore.Stage.FENCING);
            assertThat(troubled.next(cluster.now()).map(Restore::stage)).isEqualTo(expected);
            assertThat(silent.next(cluster.run(20_000).now()).map(Restore::stage))
                    .isEqualTo(expected);
        }
    }

    private static long restored(long termOfBackup, long wallMillis) {
        RestorePoint restorePoint =
                new RestorePoint(0, 0, List.of(new LogPosition(termOfBackup, 5)), Partitioner.SHA256, Optional.empty());
        return Restore.of("/b", new RestorePoint.Location("", 0), restorePoint, 1, Optional.empty(), wallMillis)
                .position()
                .term();
    }

    @Test
    void eachRestoreHasAHigherTermThanEarlierOnesWhicheverBackupItUses() {
        long now = 1_800_000_000_000L;
        long first = restored(90, now);
        long second = restored(first + 3, now + 60_000);
        long salvaged = second + 1_000_000;
        long third = restored(90, now + 120_000);
        assertThat(List.of(first, second, salvaged, third)).isSorted().doesNotHaveDuplicates();
        assertThat(third).as("exact as a JSON number").isLessThan(1L << 53);
    }

    @Test
    void restoreTermsIncreaseEvenWhenTheClockIsBehind() {
        long now = 1_800_000_000_000L;
        long backup = restored(90, now);
        assertThat(List.of(backup + 1_000_000, restored(backup, now - 120_000), restored(backup, now - 60_000)))
                .isSorted()
                .doesNotHaveDuplicates();
    }
}
