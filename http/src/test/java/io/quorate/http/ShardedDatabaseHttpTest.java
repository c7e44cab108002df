package io.quorate.http;

import static io.quorate.http.HttpFixture.sendBody;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.key.Database;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.http.outgoing.HeartbeatJson;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How the REDIS_DATABASE of a worker becomes the cluster's. */
class ShardedDatabaseHttpTest {
    private final HttpFixture fixture = new HttpFixture();
    private final FakeControllerService controller = new FakeControllerService();
    private final FakeWorkerService worker = new FakeWorkerService("w2");
    private final int port = fixture.controller(controller);

    @AfterEach
    void close() {
        fixture.close();
    }

    /** @param advertised by the workers w1, w2 and so on */
    private void cluster(int keys, int... advertised) {
        Map<String, WorkerAddress> workers = new TreeMap<>();
        for (int number = 1; number <= advertised.length; number++) {
            var redis =
                    new RedisEndpoints(Optional.of("h:1"), Optional.empty(), Optional.empty(), advertised[number - 1]);
            workers.put("w" + number, ClusterSamples.address(number).withRedis(redis));
        }
        ClusterMap map = ClusterSamples.map().withWorkers(workers);
        controller.map = map;
        worker.map = map;
        worker.partitionCounts = Optional.of(List.of(new KeyCounts(Database.SHARDED, keys, 0, 900, false)));
        controller.workers.add(
                ClusterSamples.worker("w2", "http://127.0.0.1:" + fixture.worker(worker), WorkerView.Status.UP));
    }

    private String w1Wants16() throws IOException {
        String heartbeat = HeartbeatJson.write(ClusterSamples.heartbeat("w1"))
                .asUtf8()
                .orElseThrow()
                .replaceFirst("\\{", "{\"wantedDatabase\":16,");
        return sendBody(port, "POST", "/heartbeat", heartbeat, "Content-Type: application/json")
                .text();
    }

    /** Repeats the heartbeat, as a worker does while the keys are counted. Returns the last response. */
    private String untilDecided() throws IOException {
        long startNanos = System.nanoTime();
        String response;
        do {
            response = w1Wants16();
        } while (controller.redisConfig.database() == 0
                && !response.contains("refused")
                && System.nanoTime() - startNanos < 30_000_000_000L);
        return response;
    }

    @Test
    void itIsRecordedIfNoKeyGetsAnotherNumber() throws IOException {
        cluster(0, 0, 0);

        untilDecided();

        assertThat(controller.redisConfig.database()).isEqualTo(16);
    }

    @Test
    void itIsRecordedOnceAllOtherWorkersHaveIt() throws IOException {
        cluster(5, 0, 16, 16);

        w1Wants16();

        assertThat(controller.redisConfig.database()).isEqualTo(16);
    }

    @Test
    void oneWorkerCannotRenumberKeys() throws IOException {
        cluster(5, 16, 16, 0);

        assertThat(untilDecided()).contains("REDIS_DATABASE is refused: Database 0 is not empty");

        assertThat(controller.redisConfig.database()).isZero();
    }

    @Test
    void aHeartbeatResponseNamesADatabaseByItsCode() {
        RedisConfig config = RedisConfig.NONE.with(new SizeLimit(new Database(2), 900, SizeLimit.Policy.NOEVICTION));
        var response = new HeartbeatResponse.Accepted(
                FakeWorkerService.CLUSTER, 1, false, Optional.empty(), Optional.empty(), 7, false, config);

        assertThat(HeartbeatJson.write(response).asUtf8().orElseThrow())
                .contains("\"limits\":[{\"database\":2,\"maxBytes\":900,\"policy\":\"NOEVICTION\"}]");
        assertThat(HeartbeatJson.readResponse(HeartbeatJson.write(response))).contains(response);
    }

    @Test
    void aHeartbeatResponseHasTheDurabilities() {
        RedisConfig config = RedisConfig.NONE.withDurability(new Database(2), Optional.of(Durability.RELAXED));
        var response = new HeartbeatResponse.Accepted(
                FakeWorkerService.CLUSTER, 1, false, Optional.empty(), Optional.empty(), 8, false, config);

        assertThat(HeartbeatJson.write(response).asUtf8().orElseThrow())
                .contains("\"durability\":{\"byDefault\":\"DURABLE\",\"durable\":[],\"relaxed\":[2]}");
        assertThat(HeartbeatJson.readResponse(HeartbeatJson.write(response))).contains(response);
    }
}
