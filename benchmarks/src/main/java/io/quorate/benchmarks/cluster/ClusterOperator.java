package io.quorate.benchmarks.cluster;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.Polling;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.platform.failure.CommandFailedException;
import java.time.Duration;
import java.util.function.Predicate;

/** Stops and starts the workers of {@code quorate up --processes}, and waits for the cluster's state. */
record ClusterOperator(QuorateStore cluster) {
    static final Duration TIMEOUT = Duration.ofMinutes(20);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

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
}
