package io.quorate.node.wiring.worker;

import io.quorate.core.worker.health.HealthMonitor;
import io.quorate.core.worker.health.InitialCatchUp;
import io.quorate.node.wiring.store.WorkerRedisConfig;

/** The flags behind a worker's readiness checks and heartbeats. Confined to the event loop. */
final class WorkerHealth {
    final InitialCatchUp catchUp = new InitialCatchUp();
    final HealthMonitor monitor;
    final WorkerRedisConfig redis;
    boolean controllerResponded;
    boolean draining;
    boolean diskLow;

    WorkerHealth(HealthMonitor monitor, WorkerRedisConfig redis) {
        this.monitor = monitor;
        this.redis = redis;
    }
}
