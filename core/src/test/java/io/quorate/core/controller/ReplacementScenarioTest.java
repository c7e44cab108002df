package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.controller.state.DefaultSettings;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.controller.state.MetadataCommand;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.controller.state.Move;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.Directive;
import io.quorate.core.message.Heartbeat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacementScenarioTest {
    private static final List<Integer> ALL = List.of(0, 1, 2, 3);

    @Test
    void aLostWorkersReplicasAreReplacedAfterTheTimeout() {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        String lost = cluster.leader(0).orElseThrow();

        cluster.kill(lost);
        cluster.run(4_000);
        assertThat(cluster.members(0))
                .as("nothing is moved before HEARTBEAT_TIMEOUT")
                .contains(lost);

        cluster.until(10_000, TestCluster::allHealthy);
        assertThat(ALL)
                .allSatisfy(p -> assertThat(cluster.members(p)).hasSize(3).doesNotContain(lost));
        assertThat(ALL)
                .allSatisfy(p -> assertThat(cluster.partition(p).retained()).hasSize(1));
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 6", "true, 20, 30", "true, 9000, 120", "false, 9000, 6"})
    void aWorkerThatWasShutDownIsAwaitedForAboutAsLongAsARebuildTakes(
            boolean isGraceful, long replicaMebibytes, long awaitedSeconds) {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        cluster.workers.values().forEach(worker -> worker.replicaBytes = replicaMebibytes << 20);
        String stopped = cluster.leader(0).orElseThrow();
        cluster.run(3_000);
        cluster.worker(stopped).draining = isGraceful;
        cluster.run(3_000);

        cluster.kill(stopped);
        cluster.run((awaitedSeconds - 2) * 1_000);
        assertThat(cluster.members(0)).contains(stopped);
        assertThat(cluster.allWritable()).isTrue();

        cluster.until(6_000, all -> !all.members(0).contains(stopped));
    }

    @Test
    void aWorkerThatWasShutDownIsNotAwaitedIfWritesNeedIt() {
        TestCluster cluster = TestCluster.of(4, 3, 3);
        cluster.workers.values().forEach(worker -> worker.replicaBytes = 9L << 30);
        String stopped = cluster.leader(0).orElseThrow();
        cluster.run(3_000);
        cluster.worker(stopped).draining = true;
        cluster.run(3_000);

        cluster.kill(stopped);

        cluster.until(12_000, all -> !all.members(0).contains(stopped) && all.allWritable());
    }

    @Test
    void aWorkerThatIsBackBeforeItsReplicaIsReplacedKeepsIt() {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        List<String> before = cluster.members(0);
        String lost = before.get(2);
        cluster.lost = order -> order instanceof Directive.Create;
        cluster.kill(lost);
        cluster.until(12_000, all -> all.partition(0).move().isPresent());

        cluster.restart(lost);
        cluster.lost = order -> false;

        cluster.until(1_000, all -> all.partition(0).move().isEmpty());
        cluster.until(5_000, TestCluster::allHealthy);
        assertThat(cluster.members(0)).isEqualTo(before);
    }

    @Test
    void aWorkerThatComesBackAfterItsReplicaWasReplacedDropsIt() {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        String lost = cluster.members(0).get(2);
        cluster.kill(lost);
        cluster.until(15_000, TestCluster::allHealthy);
        assertThat(cluster.worker(lost).replicas).containsKey(0);

        cluster.restart(lost);

        cluster.until(
                3_000,
                all -> !all.worker(lost).replicas.containsKey(0)
                        || all.partition(0)
                                .allMembers()
                                .contains(all.worker(lost).member()));
    }

    @Test
    void aReportThatIsOlderThanADeletionDoesNotKeepALearnerFromBeingCreated() {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        String lost = cluster.members(0).get(2);
        cluster.kill(lost);
        cluster.until(15_000, TestCluster::allHealthy);
        assertThat(cluster.configure(Optional.of(4), Optional.empty())).isEmpty();
        FakeWorker back = cluster.worker(lost);

        back.start();
        Heartbeat older = back.heartbeat(cluster.now().wallMillis(), cluster);
        ALL.forEach(p -> back.execute(new Directive.Drop(p, cluster.partition(p).term())));
        back.fullWanted = false;
        cluster.input(new ControllerInput.HeartbeatArrived(Long.MAX_VALUE, older));

        cluster.until(5_000, TestCluster::allHealthy);
        assertThat(ALL).allSatisfy(p -> assertThat(cluster.members(p)).hasSize(4));
    }

    @Test
    void withQuorumOneALostFollowerIsReplacedBecauseTheLeaderHasAllWrites() {
        TestCluster cluster = TestCluster.of(4, 3, 1);
        String leader = cluster.leader(0).orElseThrow();
        String follower = cluster.members(0).stream()
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();

        cluster.kill(follower);
        cluster.until(15_000, all -> !all.members(0).contains(follower));
        cluster.until(1_000, all -> all.writable(0));
    }

    @Test
    void withQuorumOneALostLeaderIsWaitedForBecauseTheOnlyCopyMayBeThere() {
        TestCluster cluster = TestCluster.of(4, 3, 1);
        String leader = cluster.leader(0).orElseThrow();

        cluster.kill(leader);
        cluster.run(60_000);
        assertThat(cluster.partition(0).term()).isEqualTo(1);
        assertThat(cluster.writable(0)).isFalse();
        assertThat(cluster.view(0).state()).isEqualTo("stuck");

        cluster.restart(leader);
        cluster.until(1_000, all -> all.writable(0));
        assertThat(cluster.leader(0)).contains(leader);
    }

    @Test
    void withQuorumAllALostLeaderIsReplacedThroughATermThatCannotCommitYet() {
        TestCluster cluster = TestCluster.of(4, 3, 3);
        String lost = cluster.leader(0).orElseThrow();

        cluster.kill(lost);

        cluster.until(15_000, TestCluster::allHealthy);
        assertThat(cluster.members(0)).doesNotContain(lost);
    }

    @Test
    void withQuorumAllALostFollowerIsReplaced() {
        TestCluster cluster = TestCluster.of(4, 3, 3);
        String lost = cluster.members(0).get(1);

        cluster.kill(lost);

        cluster.until(15_000, TestCluster::allHealthy);
        assertThat(cluster.members(0)).doesNotContain(lost);
    }

    @Test
    void aMoveWhoseDestinationIsLostIsAbandonedAndRestarted() {
        TestCluster cluster = TestCluster.of(5, 3, 2);
        String lost = cluster.members(0).get(2);
        cluster.lost = order -> order instanceof Directive.Create;
        cluster.kill(lost);
        cluster.until(12_000, all -> all.partition(0).move().isPresent());
        String learner = cluster.partition(0).learners().getFirst().worker();

        cluster.kill(learner);
        cluster.lost = order -> false;

        cluster.until(15_000, all -> all.view(0).state().equals("healthy"));
        assertThat(cluster.members(0)).doesNotContain(lost, learner);
    }

    @Test
    void newReplicasLostBeforeTheirTermIsEstablishedRevertToThePreviousOnes() {
        TestCluster cluster = TestCluster.of(4, 3, 3);
        cluster.lost = order -> order instanceof Directive.Lead lead && lead.term() > 1;
        String follower = cluster.members(0).get(2);
        cluster.worker(follower).cut = true;
        cluster.until(
                12_000,
                all -> all.partition(0).term() == 2
                        && all.partition(0).elected().isPresent());
        String added = cluster.members(0).stream()
                .filter(id -> !id.equals(follower)
                        && cluster.partition(0)
                                .retained()
                                .getFirst()
                                .configuration()
                                .memberOf(id)
                                .isEmpty())
                .findFirst()
                .orElseThrow();

        cluster.worker(follower).cut = false;
        cluster.run(500);
        cluster.kill(added);
        cluster.lost = order -> false;

        cluster.until(5_000, all -> all.writable(0));
        assertThat(cluster.members(0)).contains(follower).doesNotContain(added);
        assertThat(cluster.partition(0).move()).isEmpty();
    }

    @Test
    void aWorkerWithAnEmptyDiskBecomesALearnerAndItsOldDiskAnUnreachableMember() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        FakeWorker worker = cluster.worker(cluster.members(0).get(2));
        cluster.kill(worker.id);
        cluster.run(1_500);

        worker.loseDisk();
        cluster.restart(worker.id);
        assertThat(cluster.partition(0).configuration().contains(worker.member()))
                .isFalse();

        cluster.until(10_000, TestCluster::allHealthy);
        assertThat(ALL)
                .allSatisfy(p -> assertThat(cluster.partition(p).configuration().contains(worker.member()))
                        .isTrue());
    }

    @Test
    void twoEmptyDisksOfThreeDoNotVote() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        String leader = cluster.leader(0).orElseThrow();
        String second = cluster.members(0).get(1);
        cluster.kill(leader);
        cluster.kill(second);
        cluster.run(1_500);
        cluster.worker(leader).loseDisk();
        cluster.worker(second).loseDisk();

        cluster.restart(leader);
        cluster.restart(second);
        cluster.run(30_000);

        assertThat(cluster.writable(0)).isFalse();
        assertThat(cluster.view(0).state()).isEqualTo("stuck");
    }

    @Test
    void aClusterStartedWithTwoWorkersGrowsWhenTheThirdJoins() {
        TestCluster cluster = new TestCluster(DefaultSettings.CONTROLLER, 2);
        cluster.run(2_500);
        assertThat(cluster.state().partitions()).isEmpty();

        cluster.until(3_000, TestCluster::allWritable);
        assertThat(cluster.members(0)).hasSize(2);

        cluster.add("w3");
        cluster.until(20_000, TestCluster::allHealthy);
        assertThat(cluster.members(0)).hasSize(3);
    }

    @Test
    void withoutAnotherWorkerAPartitionIsReportedAsUnderReplicated() {
        TestCluster cluster = TestCluster.of(3, 3, 2);

        cluster.kill("w3");
        cluster.run(30_000);

        assertThat(cluster.allWritable()).isTrue();
        assertThat(cluster.controller.partitions(cluster.now()).underReplicated())
                .isEqualTo(4);
        cluster.add("w4");
        cluster.until(10_000, TestCluster::allHealthy);
    }

    @Test
    void aNewWorkerGetsItsShareAFewReplicasAtATime() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        cluster.add("w4");

        int[] most = {0};
        cluster.until(60_000, all -> {
            int moving = all.controller.partitions(all.now()).moving();
            most[0] = Math.max(most[0], moving);
            return ALL.stream().filter(p -> all.members(p).contains("w4")).count() == 3 && moving == 0;
        });

        assertThat(most[0]).isBetween(1, 2);
        cluster.until(10_000, TestCluster::allHealthy);
        cluster.until(
                5_000,
                all -> all.workers.values().stream()
                                .mapToInt(worker -> worker.replicas.size())
                                .sum()
                        == 12);
        cluster.run(30_000);
        cluster.log.clear();
        cluster.run(60_000);
        assertThat(cluster.log).as("what is balanced stays").isEmpty();
    }

    @Test
    void aBalancingMoveIsAbandonedWhenAReplicaIsLost() {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        cluster.lost = order -> order instanceof Directive.Create;
        cluster.add("w5");
        cluster.until(30_000, all -> !all.balancing().isEmpty());
        int partition = cluster.balancing().getFirst();
        String lost =
                cluster.partition(partition).configuration().members().get(1).worker();

        cluster.kill(lost);
        cluster.lost = order -> false;

        cluster.until(
                10_000,
                all -> all.partition(partition).move().map(Move::kind).orElse(Move.Kind.REPAIR) == Move.Kind.REPAIR);
        cluster.until(20_000, TestCluster::allHealthy);
    }

    @Test
    void aNewMemberWithoutDataGetsAnEmptyReplica() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        FakeWorker worker = cluster.worker(cluster.members(0).get(2));

        worker.replicas.remove(0);
        worker.fullWanted = true;

        cluster.until(3_000, all -> worker.replicas.containsKey(0));
    }

    @Test
    void aMoveStartsOverIfAnElectionHasRemovedOneOfItsMembers() {
        TestCluster cluster = TestCluster.of(1, 3, 3, 3);
        PartitionState before = cluster.partition(0);
        List<Member> members = before.configuration().members();
        MetadataRecord fallBack = new MetadataRecord.TermsStarted(List.of(new MetadataRecord.TermsStarted.Start(
                0, before.term(), before.term() + 1, new Configuration(members.subList(0, 1), 1))));
        MetadataRecord move =
                new MetadataRecord.LearnersChanged(List.of(new MetadataRecord.LearnersChanged.LearnerChange(
                        0,
                        before.term() + 1,
                        members.subList(1, 2),
                        Optional.of(new Move(Move.Kind.REPAIR, before.configuration())))));

        cluster.commit(
                MetadataCodec.encode(new MetadataCommand(cluster.log.getLast().epoch(), List.of(fallBack, move))));
        cluster.run(20_000);

        assertThat(cluster.partition(0).term()).isGreaterThan(before.term());
        assertThat(cluster.members(0)).hasSize(3);
    }
}
