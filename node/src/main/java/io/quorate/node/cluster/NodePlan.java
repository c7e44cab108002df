package io.quorate.node.cluster;

import io.quorate.node.config.Role;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;

/**
 * One node of a local cluster and its ports.
 *
 * @param id {@code c1}, {@code c2}, … or {@code w1}, {@code w2}, …
 */
public record NodePlan(String id, Role role, int httpPort, int peerPort, OptionalInt redisPort) {
    public NodePlan(String id, Role role, int httpPort, int peerPort) {
        this(id, role, httpPort, peerPort, OptionalInt.empty());
    }

    /** Returns each port with its description. */
    Map<Integer, String> ports() {
        Map<Integer, String> ports = new LinkedHashMap<>();
        ports.put(httpPort, "HTTP port of " + id);
        ports.put(peerPort, "peer port of " + id);
        redisPort.ifPresent(port -> ports.put(port, "Redis port of " + id));
        return ports;
    }

    public boolean isWorker() {
        return role == Role.WORKER;
    }
}
