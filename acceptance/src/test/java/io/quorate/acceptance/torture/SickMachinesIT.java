package io.quorate.acceptance.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.NetworkLock;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.harness.ControllerView;
import io.quorate.acceptance.torture.client.MastersCheck;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TortureEnvironment;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.acceptance.torture.fault.FaultScheduler;
import io.quorate.acceptance.torture.machine.SlowSyncs;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** Faults that last while heartbeats continue. The log has the time until writes are prompt again. */
@Tag("alone")
class SickMachinesIT {
    private static final Logger LOG = LoggerFactory.getLogger(SickMachinesIT.class);
    private static final Duration TIMEOUT = FaultScheduler.HEALTHY_TIMEOUT;
    private static final Duration PROMPT = Duration.ofMillis(200);

    /** Three times the longest recovery that the manual reports, which includes the writes that prove it. */
    private static final Duration MAX_RECOVERY = Duration.ofSeconds(30);

    private final int port = PortBlock.free();
    private final Path directory = Quorate.freshDirectory("sick");
    private final Violations violations = new Violations(LOG::warn);
    private final NetworkLock lock = NetworkLock.toChangeInterfaces();
    private final TortureEnvironment environment = new TortureEnvironment(
            CommandLine.populateCommand(
                    new RunPlan(), "--faults=slow-disk,packet-loss", "--data=" + directory, "--port=" + port),
            violations);
    private final TorturedCluster cluster = environment.cluster();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ControllerView view = cluster.view();
    private final PacedCounters load = new PacedCounters(cluster);

    @BeforeEach
    void start() {
        Prerequisites.require(
                environment.unsupportedFaults().isEmpty(),
                environment.unsupportedFaults().toString());
        cluster.startAll();
        assertThat(cluster.awaitHealthy(TIMEOUT)).isEmpty();
        load.awaitPrompt(PROMPT);
        RunPlan.WORKERS.forEach(worker ->
                await().atMost(TIMEOUT).until(() -> get(worker, "/trafficz").statusCode() == 200));
    }

    @AfterEach
    void stop() {
        try (lock;
                http;
                environment;
                load) {
            assertThat(violations.violations()).isEmpty();
        }
    }

    @Test
    void aSlowDiskAndAFirewallAreNamedAndAvoided() throws Exception {
        try (var _ = cluster.node("w1").delaySyncs(Duration.ofMillis(400))) {
            assertAvoided(
                    "w1", PROMPT, "syncs take \\d{3} ms, those of the others \\d+ ms; its \\d+ leaders have moved");
            assertThat(get(view.active().orElseThrow(), "/metrics").body())
                    .contains("quorate_worker_degraded{cause=\"disk\",worker=\"w1\"} 1");
        }
        awaitRecovery("w1");

        environment.network().filter("w2", "tcp dport " + (port + 1_002));
        assertAvoided("w2", PROMPT, "w3 and w4 cannot reach w2 on port " + (port + 1_002));
        environment.network().heal();
        load.awaitPrompt(PROMPT);
    }

    @Test
    @Tag("extended")
    void soAreAStalledDiskAMildlySlowOneAndPacketLoss() throws Exception {
        try (var _ = cluster.node("w1").delaySyncs(SlowSyncs.FOREVER)) {
            assertAvoided("w1", PROMPT, "syncs take over \\d+ s");
        }
        awaitRecovery("w1");

        try (var _ = cluster.node("w2").delaySyncs(Duration.ofMillis(50))) {
            assertAvoided("w2", Duration.ofMillis(45), "syncs take \\d\\d ms");
        }
        awaitRecovery("w2");

        environment.network().losePackets("w3", RunPlan.NODES, 20);
        assertAvoided("w3", PROMPT, "packets are lost");
        environment.network().heal();
        load.awaitPrompt(PROMPT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("extended")
    void aControllersSlowDiskDoesNotPreventAFailover(boolean isStalled) {
        Duration delay = isStalled ? SlowSyncs.FOREVER : Duration.ofMillis(400);
        try (var _ = cluster.node(view.active().orElseThrow()).delaySyncs(delay)) {
            long startNanos = System.nanoTime();
            cluster.node("w1").kill();
            load.awaitPrompt(PROMPT, "w1");
            assertRecoveredInTime(startNanos, "a failover with controller syncs of " + delay);
        }
    }

    private void assertAvoided(String worker, Duration limit, String cause) throws Exception {
        long startNanos = System.nanoTime();
        await().atMost(TIMEOUT).until(() -> get(worker, "/trafficz").statusCode() == 503);
        load.awaitPrompt(limit, worker);
        assertRecoveredInTime(startNanos, view.status().degraded().toString());

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                Quorate.run(Map.of("CONTROLLER", cluster.address("c1")), List.of("status"))
                                        .output())
                        .containsPattern(worker + " is degraded: .*" + cause)
                        .doesNotContain("all healthy"));
        for (String each : RunPlan.WORKERS) {
            assertThat(get(each, "/trafficz").statusCode()).isEqualTo(each.equals(worker) ? 503 : 200);
        }
        assertThat(get(worker, "/rolloutz").statusCode()).isEqualTo(200);
        new MastersCheck(cluster).run();
    }

    private static void assertRecoveredInTime(long startNanos, String fault) {
        Duration recovery = Duration.ofNanos(System.nanoTime() - startNanos);
        LOG.warn("Writes are prompt after {} ms: {}", recovery.toMillis(), fault);
        assertThat(recovery).as(fault).isLessThan(MAX_RECOVERY);
    }

    private void awaitRecovery(String worker) {
        await().atMost(TIMEOUT).until(() -> view.status().leaders().containsValue(worker));
        load.awaitPrompt(PROMPT);
    }

    private HttpResponse<String> get(String id, String path) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(cluster.address(id) + path))
                        .timeout(TIMEOUT)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
