package io.quorate.cli.cluster;

import io.quorate.server.config.Role;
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

    public boolean isWorker() {
        return role == Role.WORKER;
    }
}
