package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.ClientThreads;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A workload of Redis clients, which reconnect until it is closed. An outcome may be unknown only if a client loses its
 * worker, or the worker has retried for REDIS_TIMEOUT.
 */
abstract class RedisWorkload extends CheckedWorkload {

    private static final List<String> REJECTIONS =
            List.of("-NOREPLICAS", "-TRYAGAIN", "-LOADING", "-MISCONF", "-NOAUTH", "-NOPERM");
    private static final long RETRY_MILLIS = 500;

    /** Somewhat less than REDIS_TIMEOUT, because a leader rejects a request shortly before its deadline. */
    private static final Duration MIN_RETRY_TIME = TorturedCluster.REDIS_TIMEOUT.minusSeconds(1);

    /** The work of a client on one connection. */
    interface Session {
        void run(RedisConnection connection, int generation) throws IOException;
    }

    /** The final check of one database. */
    interface Reading {
        void run(RedisConnection connection) throws IOException;
    }

    private final ClientThreads threads = new ClientThreads(Thread.ofVirtual());

    RedisWorkload(TorturedCluster cluster) {
        super(cluster);
    }

    void startClient(String worker, int database, Session session) {
        threads.start(() -> {
            for (int generation = 0; !isStopped(); generation++) {
                try (RedisConnection connection = cluster.connectRedis(worker, 0)) {
                    session.run(select(connection, database), generation);
                } catch (IOException workerLost) {
                    Pause.millis(RETRY_MILLIS);
                }
            }
        });
    }

    /** Reads a database after the run, when a failure is a violation. */
    void read(String what, int database, Reading reading) {
        try (RedisConnection connection = cluster.connectRedis(RunPlan.WORKERS.getFirst(), 0)) {
            reading.run(select(connection, database));
        } catch (IOException e) {
            violations.violation(what + " cannot be read: " + e);
        }
    }

    private static RedisConnection select(RedisConnection connection, int database) throws IOException {
        String selected = connection.call("SELECT", Integer.toString(database));
        if (!selected.equals("+OK")) {
            throw new IOException("SELECT returned " + selected);
        }
        return connection;
    }

    boolean isStopped() {
        return threads.isStopped();
    }

    /** Repeats a command while it is rejected. Returns its reply; empty after any other error, or if the run has ended. */
    Optional<String> call(RedisConnection connection, String... arguments) throws IOException {
        return call(this::count, connection, arguments);
    }

    /** The same, counted elsewhere. */
    Optional<String> call(Consumer<String> outcomes, RedisConnection connection, String... arguments)
            throws IOException {
        while (!isStopped()) {
            long sentNanos = System.nanoTime();
            String outcome = "unknown";
            try {
                String reply = connection.call(arguments);
                if (!reply.startsWith("-")) {
                    outcome = "applied";
                    return Optional.of(reply);
                }
                if (!isRejection(reply)) {
                    checkUnknown(arguments[0], reply, sentNanos);
                    return Optional.empty();
                }
                outcome = "not applied";
            } finally {
                outcomes.accept(outcome);
            }
            Pause.millis(RETRY_MILLIS);
        }
        return Optional.empty();
    }

    static boolean isRejection(String reply) {
        return REJECTIONS.stream().anyMatch(reply::startsWith);
    }

    /** Reports a violation unless the reply is an unknown outcome after all retries. */
    void checkUnknown(String command, String reply, long sentNanos) {
        Duration waited = Duration.ofNanos(System.nanoTime() - sentNanos);
        violations.require(
                reply.startsWith("-UNKNOWN") && waited.compareTo(MIN_RETRY_TIME) >= 0,
                "%s returned '%s' after %d ms",
                command,
                reply,
                waited.toMillis());
    }

    @Override
    public void close() {
        threads.close();
    }
}
