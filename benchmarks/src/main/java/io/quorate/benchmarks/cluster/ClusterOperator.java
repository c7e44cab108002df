package io.quorate.benchmarks.cluster;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.Polling;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.function.Predicate;

/** Stops and starts the workers of {@code quorate up --processes}, and waits for the cluster's state. */
public record ClusterOperator(QuorateStore cluster) {
    static final Duration TIMEOUT = Duration.ofMinutes(20);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Beside a load, more frequent polls would take more CPU than a restart does. */
    private static final Duration RARE_INTERVAL = Duration.ofSeconds(1);

    /** What docs/operations.md#upgrading allows a restarted worker. */
    private static final long WARM_UP_MILLIS = 25_000;

    /** An operation of {@link ClusterControl}. */
    interface Operation {
        void run(ClusterControl control, String worker) throws CommandFailedException;
    }

    void run(Operation operation, String worker) {
        try {
            operation.run(new ClusterControl(new ClusterDirectory(cluster.data())), worker);
        } catch (CommandFailedException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /** Returns the first status that meets a condition, whose description completes "The cluster is not". */
    ClusterStatus await(String description, Predicate<ClusterStatus> condition) {
        ClusterStatus status = Polling.value(TIMEOUT, POLL_INTERVAL, cluster.view()::status, condition);
        if (!condition.test(status)) {
            throw new IllegalStateException("The cluster is not %s after %d s: %s."
                    .formatted(
                            description, TIMEOUT.toSeconds(), status.problem(0).orElse("")));
        }
        return status;
    }

    ClusterStatus awaitHealthy() {
        return await("healthy", status -> status.isHealthy(cluster.workers()));
    }

    /** Restarts each worker in turn, as in a rolling upgrade. */
    public void restartWorkers() {
        for (int worker = 1; worker <= cluster.workers(); worker++) {
            run(ClusterControl::stop, "w" + worker);
            run(ClusterControl::start, "w" + worker);
            Polling.require(
                    "the restart of w" + worker,
                    TIMEOUT,
                    RARE_INTERVAL,
                    () -> cluster.view().status().isHealthy(cluster.workers()));
            Pause.millis(WARM_UP_MILLIS);
        }
    }
}
