package io.quorate.cli.command.key;

import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.cli.command.ControllerOption;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.Refusal;
import io.quorate.client.RetryPolicy;
import io.quorate.client.routing.Router;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Sentence;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterKeys;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Configures the Java client for commands that process many keys: they retry across a failover, and report why they wait. */
public final class BulkClient {
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);

    /** A page of elements may be twice as large, and is copied several times as it is parsed. */
    private static final int MAX_RESPONSE_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 14, Limits.MAX_LARGE_VALUE_BYTES, Limits.MAX_STRING_BYTES);

    /** Connection failures count against this limit for each worker, so it is far above {@link Retries#ATTEMPTS}. */
    private static final int MAX_REQUESTS = 100_000;

    private BulkClient() {}

    /** Retries for about 20 seconds. A full disk is not retried, because it needs an operator. */
    static final class Retries implements RetryPolicy {
        private static final int ATTEMPTS = 14;
        private static final long FIRST_PAUSE_MILLIS = 100;
        private static final long MAX_PAUSE_MILLIS = 2_000;

        /** Concurrent requests fail together, so a repeated reason is reported at most this often. */
        private static final long REPORT_INTERVAL_NANOS = 1_000_000_000;

        private final Consumer<String> notes;
        private String reason = "";
        private long reportedNanos = System.nanoTime() - REPORT_INTERVAL_NANOS;

        Retries(Consumer<String> notes) {
            this.notes = notes;
        }

        @Override
        public synchronized Optional<Duration> delay(int failures, Refusal why) {
            if (failures >= ATTEMPTS || why.is(Problem.DISK_FULL)) {
                return Optional.empty();
            }
            if (System.nanoTime() - reportedNanos >= REPORT_INTERVAL_NANOS) {
                boolean repeated = failures > 1 && why.detail().equals(reason);
                reason = why.detail();
                reportedNanos = System.nanoTime();
                notes.accept("Attempt " + failures + " of " + ATTEMPTS + " failed"
                        + (repeated ? " for the same reason." : ": " + withAdvice(reason)));
            }
            return Optional.of(Duration.ofMillis(Math.min(MAX_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << (failures - 1))));
        }
    }

    /** The number of attempts ends a call, not the deadline, which would cut a write short and leave it in doubt. */
    public static QuorateClient open(ControllerOption cluster, Consumer<String> notes) throws CommandFailedException {
        Consumer<QuorateClientBuilder> settings = builder -> builder.deadline(QuorateClientBuilder.MAX_DEADLINE)
                .attemptTimeout(ATTEMPT_TIMEOUT)
                .maxResponseBytes(MAX_RESPONSE_BYTES)
                .maxAttempts(MAX_REQUESTS)
                .retryPolicy(new Retries(notes));
        return new WorkerOption().client(cluster, settings);
    }

    /** Like {@link #open}, for a command that also needs the controllers or a Redis port. */
    public static Cluster cluster(ControllerOption cluster, Consumer<String> notes) throws CommandFailedException {
        return new Cluster(new ClusterKeys(open(cluster, notes)), cluster.client(), cluster::redisSockets);
    }

    /** Appends what to do about the error that a command is waiting on, unless it already says so. */
    static String withAdvice(String reason) {
        if (reason.contains(Router.NO_MAP)) {
            return reason + " Start a controller, or specify another with --controller or CONTROLLER.";
        }
        return Sentence.terminated(reason)
                + (reason.contains("quorate status") ? "" : " Run 'quorate status' to see what is unavailable.");
    }
}
