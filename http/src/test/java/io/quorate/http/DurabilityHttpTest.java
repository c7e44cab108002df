package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.port.ControllerService.WorkerView;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code POST /admin/durability}. */
class DurabilityHttpTest {
    private static final RedisConfig RELAXED =
            RedisConfig.NONE.withProfile(true).withDefaultDurability(Durability.RELAXED);
    private static final String MAKE_DURABLE = "{'database':0,'durability':'durable'}";

    private final HttpFixture fixture = new HttpFixture();
    private final FakeControllerService controller = new FakeControllerService();
    private final FakeWorkerService worker = new FakeWorkerService("w2");
    private final int port = fixture.controller(controller);

    DurabilityHttpTest() {
        controller.level = FeatureLevel.CURRENT;
        controller.redisConfig = RELAXED;
        controller.map = ClusterSamples.map();
        controller.workers.add(
                ClusterSamples.worker("w2", "http://127.0.0.1:" + fixture.worker(worker), WorkerView.Status.UP));
        worker.redisConfig = () -> controller.redisConfig;
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private ReceivedResponse post(String json) throws IOException {
        return HttpFixture.sendBody(
                port, "POST", "/admin/durability", json.replace('\'', '"'), "Content-Type: application/json");
    }

    @Test
    void aDatabaseGetsItsOwnDurabilityAndReturnsToTheDefault() throws IOException {
        assertThat(post(MAKE_DURABLE).text())
                .contains("\"durability\":\"durable\"", "\"defaultDurability\":\"relaxed\"");
        assertThat(controller.redisConfig.relaxedRanges()).isEqualTo("1-255");

        assertThat(post("{'database':0,'durability':'default'}").status()).isEqualTo(200);
        assertThat(controller.redisConfig).isEqualTo(RELAXED);

        assertThat(post("{'durability':'durable'}").status()).isEqualTo(200);
        assertThat(controller.redisConfig.hasRelaxed()).isFalse();
    }

    @Test
    void theResponseWaitsForTheWorkers() throws IOException {
        // Loads the classes, which could otherwise take up the time for the confirmation.
        post("{'durability':'relaxed'}");
        AtomicInteger asked = new AtomicInteger();
        worker.redisConfig = () -> asked.incrementAndGet() < 3 ? RELAXED : controller.redisConfig;

        assertThat(post(MAKE_DURABLE).status()).isEqualTo(200);
        assertThat(asked).hasValue(3);
    }

    @Test
    void aWorkerThatStillAnswersEarlyIsNamed() throws IOException {
        worker.redisConfig = () -> RELAXED;

        ReceivedResponse response = post(MAKE_DURABLE);

        assertThat(response.status()).isEqualTo(504);
        assertThat(response.text()).contains("The change is stored", "former durability: w2.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{'durability':'default'}",
                "{'database':256,'durability':'durable'}",
                "{'database':1,'durability':'fast'}"
            })
    void anInvalidChangeIsRejected(String json) throws IOException {
        assertThat(post(json).status()).isEqualTo(400);
        assertThat(controller.redisConfig).isEqualTo(RELAXED);
    }
}
