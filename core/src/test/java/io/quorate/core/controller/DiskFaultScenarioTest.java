package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.controller.state.DefaultSettings;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests leadership and placement when a disk is nearly full or unreadable. */
class DiskFaultScenarioTest {
    private static final List<Integer> ALL = List.of(0, 1, 2, 3);

    @Test
    void aWorkerWithAFullDiskLeadsNothingUntilItHasSpace() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(10_000);
        String leader = cluster.leader(0).orElseThrow();

        cluster.worker(leader).diskLow = true;
        cluster.until(
                1_000,
                all -> ALL.stream().noneMatch(p -> all.leader(p).orElse(leader).equals(leader)));
        cluster.until(500, TestCluster::allWritable);
        cluster.run(20_000);
        assertThat(ALL).noneSatisfy(p -> assertThat(cluster.leader(p)).contains(leader));

        cluster.worker(leader).diskLow = false;
        cluster.until(
                10_000,
                all -> ALL.stream().anyMatch(p -> all.leader(p).orElse("").equals(leader)));
    }

    @Test
    void aWorkerWithAFullDiskReceivesNoReplica() {
        TestCluster cluster = TestCluster.of(5, 3, 2).run(10_000);
        FakeWorker full = cluster.worker("w1");
        full.diskLow = true;
        cluster.run(5_000);
        Set<Integer> held = Set.copyOf(full.replicas.keySet());

        cluster.worker("w2").stop();
        cluster.run(60_000);

        assertThat(held).containsAll(full.replicas.keySet());
        assertThat(ALL).allSatisfy(p -> assertThat(cluster.leader(p)).isPresent());
    }

    @Test
    void leadersStayWhenAllDisksAreFull() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(10_000);
        List.of("w1", "w2", "w3").forEach(id -> cluster.worker(id).diskLow = true);
        cluster.run(5_000);
        cluster.log.clear();

        cluster.run(20_000);

        assertThat(cluster.log).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aLeaderWithUnreadableStateIsReplacedUntilItIsRepaired(int writeQuorum) {
        TestCluster cluster = TestCluster.of(3, 3, writeQuorum).run(10_000);
        String leader = cluster.leader(0).orElseThrow();
        FakeWorker.Replica replica =
                Objects.requireNonNull(cluster.worker(leader).replicas.get(0));

        replica.corrupted = true;
        cluster.until(1_000, all -> !all.leader(0).orElse(leader).equals(leader));
        cluster.until(500, TestCluster::allWritable);
        cluster.run(20_000);
        assertThat(cluster.leader(0).orElseThrow()).isNotEqualTo(leader);
        assertThat(cluster.view(0).state()).isEqualTo("under-replicated");
        assertThat(cluster.view(0).detail()).startsWith("the replica on " + leader + " is partly unreadable");

        replica.corrupted = false;
        cluster.until(20_000, all -> all.leader(0).orElseThrow().equals(leader));
    }

    @Test
    void aLeaderWithUnreadableStateStaysWhileNoOtherReplicaCanLead() {
        TestCluster cluster = TestCluster.of(3, 3, 2).run(10_000);
        cluster.workers
                .values()
                .forEach(worker -> worker.replicas.values().forEach(replica -> replica.corrupted = true));
        cluster.run(3_000);
        long term = cluster.partition(0).term();

        cluster.run(30_000);

        assertThat(cluster.partition(0).term()).isEqualTo(term);
        assertThat(cluster.allWritable()).isTrue();
    }

    @Test
    void aClusterStartsEvenWithFullDisks() {
        TestCluster cluster = new TestCluster(DefaultSettings.CONTROLLER, 0);
        cluster.add("w1").diskLow = true;
        cluster.add("w2").diskLow = true;

        cluster.until(10_000, TestCluster::allWritable);
    }
}
