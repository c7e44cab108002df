package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.controller.state.MetadataCommand;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.message.HeartbeatResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The Redis endpoints and the partitioner, from the settings of nodes to the partition map. */
class RedisEndpointsScenarioTest {
    private static RedisEndpoints restartWith(TestCluster cluster, String id, int database) {
        var redis = new RedisEndpoints(Optional.of(id + ":1"), Optional.of(id + ":2"), Optional.empty(), database);
        cluster.worker(id).address = cluster.worker(id).address.withRedis(redis);
        cluster.restart(id);
        cluster.run(500);
        return redis;
    }

    private static RedisEndpoints inMap(TestCluster cluster, String id) {
        return Objects.requireNonNull(cluster.controller.map().workers().get(id))
                .redis();
    }

    private static ControllerSettings settings(Optional<Partitioner> partitioner) {
        return new ControllerSettings(
                "c1",
                Optional.of(4),
                Optional.empty(),
                Optional.empty(),
                3,
                200,
                6_000,
                2_000,
                2,
                "",
                partitioner,
                true,
                false);
    }

    @Test
    void changedEndpointsReachTheMapAtOnceAndSurviveAFailover() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        restartWith(cluster, "w1", 0);
        RedisEndpoints changed = restartWith(cluster, "w1", 16);
        assertThat(inMap(cluster, "w1")).isEqualTo(changed);

        cluster.kill("w1");
        cluster.failOver();

        assertThat(inMap(cluster, "w1")).isEqualTo(changed);
        assertThat(cluster.logLines).noneMatch(line -> line.contains("not committed"));
        assertThat(cluster.log)
                .flatMap(MetadataCommand::records)
                .filteredOn(MetadataRecord.RedisAdvertised.class::isInstance)
                .hasSize(2);
    }

    @Test
    void thePartitionerSurvivesNewSettingsAndTheRecoveryOfAControllerWithoutIt() {
        TestCluster cluster = new TestCluster(settings(Optional.of(Partitioner.CRC16)), 3).run(1_500);
        assertThat(cluster.configure(Optional.of(2), Optional.empty())).isEmpty();
        Bytes snapshot = MetadataCodec.encode(cluster.state());
        cluster.controller = new ControllerCore(settings(Optional.empty()), new UUID(8, 8), ControllerRules.STANDARD);
        cluster.input(new ControllerInput.Restored(cluster.log.size(), snapshot));
        cluster.input(new ControllerInput.Recovered(1));
        cluster.activate();

        assertThat(cluster.run(7_000).salvage(List.of())).isEmpty();
        assertThat(cluster.controller.map().partitioner()).isEqualTo(Partitioner.CRC16);
    }

    @Test
    void aNodeWithAnotherPartitionerIsRefused() {
        TestCluster cluster = TestCluster.of(3, 3, 2);
        FakeWorker worker = cluster.add("w4");
        worker.partitioner = Optional.of(Partitioner.CRC16);

        assertThat(cluster.response(cluster.heartbeat(worker)))
                .isInstanceOf(HeartbeatResponse.Rejected.class)
                .asString()
                .contains("PARTITIONER is crc16 on worker w4 but sha256 in the cluster");
        assertThat(settings(worker.partitioner)
                        .conflict(cluster.state().settings().orElseThrow())
                        .orElseThrow())
                .contains("PARTITIONER is crc16 on this controller but sha256 in the cluster");
    }
}
