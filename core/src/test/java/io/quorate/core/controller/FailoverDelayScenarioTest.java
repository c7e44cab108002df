package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that a failover does not wait for a worker that is dead or is also shutting down. */
class FailoverDelayScenarioTest {
    @Test
    void aWorkerKilledSoonAfterAnotherFailureIsNotWaitedFor() {
        TestCluster cluster = TestCluster.of(16, 4, 3, 2).run(20_000);
        String leader = cluster.leader(0).orElseThrow();
        cluster.worker(leader).stalled.add(0);
        cluster.until(2_000, all -> !all.leader(0).equals(Optional.of(leader)) && all.allWritable());
        cluster.worker(leader).stalled.clear();
        cluster.run(3_000);
        assertThat(cluster.state().partitions().keySet())
                .anyMatch(p -> cluster.leader(p).equals(Optional.of(leader)));

        cluster.kill(leader);

        cluster.until(1_000, TestCluster::allWritable);
    }

    @Test
    void whenAllWorkersShutDownNoneWaitsToTransferLeadership() {
        TestCluster cluster = TestCluster.of(4, 3, 2);
        cluster.workers.values().forEach(worker -> worker.draining = true);

        cluster.until(
                500,
                all -> all.workers.values().stream()
                        .flatMap(worker -> worker.replicas.values().stream())
                        .allMatch(replica -> replica.leading == null));
    }
}
