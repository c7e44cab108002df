package io.quorate.node.wiring.worker;

import io.quorate.core.worker.health.HealthMonitor;
import io.quorate.core.worker.health.InitialCatchUp;
import io.quorate.node.wiring.store.WorkerRedisConfig;

/** The flags behind a worker's readiness checks and heartbeats. Confined to the event loop. */
final class WorkerHealth {
    private boolean controllerResponded;
    private boolean draining;
    private boolean diskLow;
    private final InitialCatchUp catchUp = new InitialCatchUp();

    private final HealthMonitor monitor;

    private final WorkerRedisConfig redis;

    WorkerHealth(HealthMonitor monitor, WorkerRedisConfig redis) {
        this.monitor = monitor;
        this.redis = redis;
    }

    WorkerRedisConfig redis() {
        return redis;
    }

    HealthMonitor monitor() {
        return monitor;
    }

    InitialCatchUp catchUp() {
        return catchUp;
    }

    boolean controllerResponded() {
        return controllerResponded;
    }

    void markControllerResponded() {
        controllerResponded = true;
    }

    boolean draining() {
        return draining;
    }

    void drain() {
        draining = true;
    }

    boolean diskLow() {
        return diskLow;
    }

    void updateDiskLow(boolean low) {
        diskLow = low;
    }
}
