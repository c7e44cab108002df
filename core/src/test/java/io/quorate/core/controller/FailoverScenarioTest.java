package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.state.MetadataRecord.TermsStarted;
import io.quorate.core.message.Directive;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailoverScenarioTest {
    private static final List<Integer> ALL = List.of(0, 1, 2, 3);

    @Test
    void aNewClusterElectsAndEstablishesALeaderForEveryPartition() {
        TestCluster cluster = TestCluster.of(3, 3, 2);

        assertThat(cluster.allHealthy()).as(cluster::describe).isTrue();
        assertThat(ALL).allSatisfy(p -> {
            assertThat(cluster.members(p)).hasSize(3);
            assertThat(cluster.partition(p).term()).isEqualTo(1);
            assertThat(cluster.leader(p)).contains(cluster.members(p).getFirst());
            assertThat(cluster.view(p).state()).isEqualTo("healthy");
        });
    }

    @Test
    void aKilledLeaderIsReplacedAtOnce() {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        String leader = cluster.leader(0).orElseThrow();

        cluster.kill(leader);

        assertThat(cluster.until(100, TestCluster::allWritable)).isLessThanOrEqualTo(100);
        assertThat(cluster.leader(0).orElseThrow()).isNotEqualTo(leader);
        assertThat(cluster.partition(0).term()).isEqualTo(2);
    }

    @Test
    void theLossOfAWorkerIsOneCommandForAllItsPartitions() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        String leader = cluster.leader(0).orElseThrow();
        long led = ALL.stream()
                .filter(p -> cluster.leader(p).orElseThrow().equals(leader))
                .count();
        cluster.log.clear();

        cluster.kill(leader);
        cluster.run(1_000);

        List<TermsStarted> started = cluster.log.stream()
                .flatMap(command -> command.records().stream())
                .filter(TermsStarted.class::isInstance)
                .map(TermsStarted.class::cast)
                .toList();
        assertThat(started).hasSize(1);
        assertThat(started.getFirst().starts()).hasSize((int) led);
    }

    @Test
    void theLossOfAFollowerChangesNoTerm() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        String follower = cluster.members(0).get(2);
        long others = ALL.stream()
                .filter(p -> !cluster.leader(p).orElseThrow().equals(follower))
                .count();

        cluster.kill(follower);
        cluster.run(10_000);

        assertThat(ALL.stream().filter(p -> cluster.partition(p).term() == 1).count())
                .isEqualTo(others);
        assertThat(cluster.allWritable()).isTrue();
        assertThat(cluster.view(0).state()).isEqualTo("under-replicated");
    }

    @Test
    void withTwoOfThreeLostThereIsNoLeaderUntilOneReturns() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        String leader = cluster.leader(0).orElseThrow();
        String other = cluster.members(0).get(1);

        cluster.kill(leader);
        cluster.kill(other);
        cluster.run(20_000);
        assertThat(cluster.writable(0)).isFalse();
        assertThat(cluster.view(0).state()).isEqualTo("stuck");

        cluster.restart(other);
        assertThat(cluster.until(2_000, TestCluster::allWritable)).isLessThan(1_000);
    }

    @Test
    void aRestartedLeaderNeverResumesItsTerm() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        String leader = cluster.leader(0).orElseThrow();
        cluster.worker(leader).stop();

        cluster.restart(leader);

        assertThat(cluster.partition(0).term()).isEqualTo(2);
        cluster.until(500, TestCluster::allWritable);
    }

    @Test
    void theClusterRecoversFromATotalPowerLoss() {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        cluster.workers.values().forEach(FakeWorker::stop);
        cluster.failOver();
        cluster.run(30_000);
        assertThat(cluster.allWritable()).isFalse();

        cluster.workers.keySet().forEach(cluster::restart);

        cluster.until(3_000, TestCluster::allHealthy);
    }

    @Test
    void aLeaderThatFallsSilentIsSuspectedAndReplaced() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(10_000);
        String leader = cluster.leader(0).orElseThrow();

        cluster.worker(leader).cut = true;

        assertThat(cluster.until(6_000, all -> !all.leader(0).orElse(leader).equals(leader)))
                .isLessThan(3_500);
        cluster.until(1_000, TestCluster::allWritable);
    }

    @Test
    void aLeaderWithoutQuorumIsReplacedByOneThatHasIt() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        String leader = cluster.leader(0).orElseThrow();

        cluster.worker(leader).stalled.add(0);
        cluster.until(1_000, all -> all.partition(0).term() == 2);
        cluster.worker(leader).stalled.clear();

        cluster.until(1_000, TestCluster::allWritable);
        assertThat(cluster.leader(0).orElseThrow()).isNotEqualTo(leader);
    }

    @Test
    void aStalledLeaderWithALongerLogIsNotElectedAgainWhileOthersHoldEverything() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        String leader = cluster.leader(0).orElseThrow();
        FakeWorker stalled = cluster.worker(leader);
        stalled.stalled.add(0);
        replica(stalled, 0).last = new LogPosition(1, 50);
        cluster.workers.values().stream()
                .filter(worker -> worker != stalled)
                .forEach(worker -> replica(worker, 0).term = 2);
        // The controller must start term 2 before the others report it.
        cluster.heartbeat(stalled);

        cluster.until(
                2_000,
                all -> all.partition(0).elected().isPresent()
                        && all.partition(0).term() > 1);

        assertThat(cluster.leader(0).orElseThrow()).isNotEqualTo(leader);
    }

    @Test
    void aSuspectedLeaderStaysIfTheOthersHaveNoQuorumWithoutIt() {
        TestCluster cluster = TestCluster.of(3, 3, 3);
        String leader = cluster.leader(0).orElseThrow();

        cluster.worker(leader).stalled.addAll(ALL);
        cluster.run(5_000);

        assertThat(cluster.partition(0).term()).isEqualTo(1);
    }

    @Test
    void suspicionMovesLeadershipAwayFromAWorkerOnceInTenSeconds() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(30_000);
        String leader = cluster.leader(0).orElseThrow();
        cluster.worker(leader).stalled.add(0);
        cluster.until(1_000, all -> all.partition(0).term() == 2);
        String second = cluster.leader(1).orElseThrow();
        int otherOfSame = IntStream.range(0, 4)
                .filter(p -> cluster.leader(p).orElseThrow().equals(leader))
                .findFirst()
                .orElse(-1);
        assertThat(second).isNotEmpty();
        if (otherOfSame >= 0) {
            cluster.run(2_500);
            cluster.worker(leader).stalled.add(otherOfSame);
            cluster.run(6_000);
            assertThat(cluster.partition(otherOfSame).term()).isEqualTo(1);
            cluster.until(3_000, all -> all.partition(otherOfSame).term() == 2);
        }
    }

    @Test
    void anElectedLeaderThatDiesBeforeItIsEstablishedIsReplaced() {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        String first = cluster.leader(0).orElseThrow();
        cluster.lost = order -> order instanceof Directive.Lead;
        cluster.kill(first);
        cluster.until(500, all -> all.leader(0).isPresent() && !all.writable(0));
        String second = cluster.leader(0).orElseThrow();
        assertThat(second).isNotEqualTo(first);
        cluster.lost = order -> false;

        cluster.worker(second).stop();
        cluster.restart(second);

        cluster.until(2_000, TestCluster::allWritable);
        assertThat(cluster.partition(0).retained()).hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void lostDirectivesAreResent() {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        int[] left = {8};
        cluster.lost = order -> left[0]-- > 0;

        cluster.kill(cluster.leader(0).orElseThrow());

        cluster.until(5_000, TestCluster::allWritable);
    }

    @Test
    void anExecutedDirectiveIsNotRepeated() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(20_000);
        cluster.sent.clear();

        cluster.run(20_000);

        assertThat(cluster.sent).isEmpty();
    }

    @Test
    void anIdleClusterCommitsNothing() {
        TestCluster cluster = TestCluster.of(4, 3, 2).run(20_000);
        cluster.log.clear();

        cluster.run(60_000);

        assertThat(cluster.log).isEmpty();
    }

    @Test
    void aWorkerThatIsShuttingDownTransfersLeadership() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(10_000);
        String leader = cluster.leader(0).orElseThrow();

        cluster.worker(leader).draining = true;

        cluster.until(
                1_000,
                all -> ALL.stream().noneMatch(p -> all.leader(p).orElse(leader).equals(leader)));
        cluster.until(500, TestCluster::allWritable);
        cluster.run(20_000);
        assertThat(ALL).noneSatisfy(p -> assertThat(cluster.leader(p)).contains(leader));
    }

    @Test
    void leadershipReturnsToThePreferredLeaderOnceHealthy() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(10_000);
        String preferred = cluster.leader(0).orElseThrow();
        cluster.kill(preferred);
        cluster.until(1_000, TestCluster::allWritable);
        cluster.run(1_000);

        cluster.restart(preferred);
        cluster.run(3_000);
        assertThat(cluster.leader(0).orElseThrow()).as("not at once").isNotEqualTo(preferred);

        cluster.until(20_000, all -> all.leader(0).orElseThrow().equals(preferred));
        cluster.until(1_000, TestCluster::allHealthy);
    }

    @Test
    void aRestartedWorkerGetsItsLeadersBackGradually() {
        TestCluster cluster = TestCluster.of(32, 3, 3, 2).run(10_000);
        String restarted = cluster.leader(0).orElseThrow();
        long share = led(cluster, restarted);
        cluster.kill(restarted);
        cluster.until(1_000, TestCluster::allWritable);
        cluster.run(1_000);
        cluster.restart(restarted);

        cluster.until(20_000, all -> led(all, restarted) > 0);
        cluster.run(3_000);
        assertThat(led(cluster, restarted)).isLessThan(share);

        cluster.until(20_000, all -> led(all, restarted) == share);
    }

    private static long led(TestCluster cluster, String worker) {
        return cluster.state().partitions().keySet().stream()
                .filter(partition -> cluster.leader(partition).orElse("").equals(worker))
                .count();
    }

    @Test
    void oneRefusedConnectionIsNotEnoughWhenThereAreMoreWitnesses() {
        TestCluster cluster = TestCluster.of(5, 3, 2).run(10_000);
        String leader = cluster.leader(0).orElseThrow();
        String witness = cluster.workers.keySet().stream()
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();

        cluster.worker(witness).unreachable.add(leader);
        cluster.run(5_000);
        assertThat(cluster.partition(0).term()).isEqualTo(1);

        cluster.link(leader, Link.REFUSED);
        assertThat(cluster.partition(0).term()).isEqualTo(2);
    }

    @Test
    void aLeaderThatAcceptedItsDirectiveButDoesNotLeadIsReplacedInANewTerm() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(10_000);
        FakeWorker leader = cluster.worker(cluster.leader(0).orElseThrow());

        replica(leader, 0).leading = null;
        leader.incarnation += 0;
        cluster.lost = order -> order instanceof Directive.Lead lead && lead.term() == 1;

        cluster.until(7_000, all -> all.partition(0).term() == 2);
        cluster.until(1_000, TestCluster::allWritable);
    }

    @Test
    void aWorkerWithClockSkewLeadsOnlyAsALastResort() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(10_000);
        String leader = cluster.leader(0).orElseThrow();
        String second = cluster.members(0).get(1);
        cluster.worker(second).clockAheadMillis = 5_000;
        cluster.run(500);

        cluster.kill(leader);
        cluster.until(2_500, TestCluster::allWritable);

        assertThat(cluster.leader(0).orElseThrow()).isEqualTo(cluster.members(0).get(2));
    }

    private static FakeWorker.Replica replica(FakeWorker worker, int partition) {
        return java.util.Optional.ofNullable(worker.replicas.get(partition)).orElseThrow();
    }
}
