package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.acceptance.torture.machine.Network;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import redis.clients.jedis.Jedis;

/** A controller and workers on hosts that can fail. The workers w1, w2 and so on have consecutive ports. */
final class Machines implements AutoCloseable {
    static final int HTTP = 0;
    static final int REDIS = -1_000;
    static final int SENTINEL = 100;
    static final int CLUSTER = 200;
    static final List<String> WORKERS = List.of("w1", "w2", "w3");
    static final List<String> ALL = List.of("c0", "w1", "w2", "w3");

    final Programs programs = new Programs();
    final Network network;
    private final int firstPort = PortBlock.free();
    private final Map<String, List<Process>> running = new HashMap<>();

    Machines(Network network) {
        this.network = network;
    }

    int port(String id, int kind) {
        return firstPort + kind + Integer.parseInt(id.substring(1));
    }

    String address(String id, int kind) {
        return network.host(id) + ":" + port(id, kind);
    }

    List<String> addresses(int kind) {
        return WORKERS.stream().map(id -> address(id, kind)).toList();
    }

    String controller() {
        return "http://" + address("c0", HTTP);
    }

    Jedis connect(String id, int kind) {
        return new Jedis(network.host(id), port(id, kind), (int) Programs.TIMEOUT.toMillis());
    }

    void start(String id, List<String> command) throws IOException {
        running.computeIfAbsent(id, _ -> new ArrayList<>())
                .add(programs.start(
                        id, Map.of("HOST", network.host(id), "PROTECTED_MODE", "no"), network.inside(id, command)));
    }

    void startController(String flags) throws IOException {
        start("c0", Programs.words("quorate controller --workers 3 --port " + port("c0", HTTP) + " " + flags));
    }

    void startWorker(String id, String flags) throws IOException {
        start(
                id,
                Programs.words(
                        "quorate worker --id %s --controller %s --port %s --sentinel-port %s --cluster-port %s %s"
                                .formatted(
                                        id,
                                        controller(),
                                        port(id, HTTP),
                                        port(id, SENTINEL),
                                        port(id, CLUSTER),
                                        flags)));
    }

    /** Waits until every partition has all its replicas, and its preferred leader. */
    void awaitStable() {
        Programs.awaitHealthy(controller());
        Programs.eventually(
                () -> assertThat(Programs.json(controller() + "/partitions").path("partitions"))
                        .isNotEmpty()
                        .allSatisfy(partition ->
                                assertThat(partition.at("/replicas/0/worker")).isEqualTo(partition.path("leader"))));
    }

    void kill(String id) {
        Objects.requireNonNull(running.remove(id))
                .forEach(process -> process.destroyForcibly().onExit().join());
    }

    void signal(String id, String name) {
        Objects.requireNonNull(running.get(id))
                .forEach(process -> SystemCommand.runOrThrow("kill", "-" + name, Long.toString(process.pid())));
    }

    /** Clients still reach the host. */
    void cutOff(String id) {
        ALL.stream().filter(other -> !other.equals(id)).forEach(other -> {
            network.cut(id, other);
            network.cut(other, id);
        });
    }

    @Override
    public void close() {
        programs.close();
        network.close();
    }
}
