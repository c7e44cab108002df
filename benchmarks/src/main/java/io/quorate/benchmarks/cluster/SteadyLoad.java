package io.quorate.benchmarks.cluster;

import io.quorate.acceptance.harness.Tasks;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LostServerException;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A background load that survives the loss of a worker by reconnecting to the remaining ones. */
final class SteadyLoad implements AutoCloseable {
    private static final Timing LONG = new Timing(Duration.ZERO, Duration.ofHours(1), 0);
    private static final int MAX_RECONNECTS = 10_000;
    private static final long PAUSE_MILLIS = 20;

    private final QuorateStore cluster;
    private final Load load;
    private final CompletableFuture<Void> task;
    private volatile boolean reconnect;
    private volatile boolean closed;

    /** Starts the load on its own thread. No other load may run on the cluster until it is closed. */
    SteadyLoad(QuorateStore cluster, Load load) {
        this.cluster = cluster;
        this.load = load;
        this.task = Tasks.run(this::runUntilClosed);
    }

    private void runUntilClosed() {
        for (int i = 0; i < MAX_RECONNECTS && !closed; i++) {
            reconnect = false;
            try {
                cluster.throughLiveWorkers().run(load, LONG, MeasurementListener.until(() -> reconnect || closed));
            } catch (LostServerException lost) {
                Pause.millis(PAUSE_MILLIS);
            }
        }
    }

    /** Spreads the connections over all workers again. */
    void rebalance() {
        reconnect = true;
    }

    /** Stops the load and waits for all responses. */
    @Override
    public void close() {
        closed = true;
        Tasks.join(task);
    }
}
