package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.cluster.SecureRun;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The threads of a Redis workload, which reconnect until it is closed. An outcome may be unknown only if a client loses its
 * worker, or the worker has retried for REDIS_TIMEOUT.
 */
final class RedisClients implements AutoCloseable {
    private static final Duration REPLY_TIMEOUT = TorturedCluster.REDIS_TIMEOUT.multipliedBy(2);

    private static final List<String> REJECTIONS =
            List.of("-NOREPLICAS", "-TRYAGAIN", "-LOADING", "-MISCONF", "-NOAUTH", "-NOPERM");
    private static final long RETRY_MILLIS = 500;
    private static final Duration STOP_TIMEOUT = REPLY_TIMEOUT.multipliedBy(3);

    /** Somewhat less than REDIS_TIMEOUT, because a leader rejects a request shortly before its deadline. */
    private static final Duration MIN_RETRY_TIME = TorturedCluster.REDIS_TIMEOUT.minusSeconds(1);

    /** The work of a client on one connection. */
    interface Session {
        void run(RedisConnection connection, int generation) throws IOException;
    }

    private final TorturedCluster cluster;
    private final Violations violations;
    private final List<Thread> threads = new ArrayList<>();
    private final Map<String, Long> counts = new ConcurrentSkipListMap<>();
    private volatile boolean stopped;

    RedisClients(TorturedCluster cluster, Violations violations) {
        this.cluster = cluster;
        this.violations = violations;
    }

    void start(String worker, int database, Session session) {
        threads.add(Thread.ofVirtual().name("redis-" + worker + "-" + database).start(() -> {
            for (int generation = 0; !stopped; generation++) {
                try (RedisConnection connection = connect(worker, database)) {
                    session.run(connection, generation);
                } catch (IOException workerLost) {
                    Pause.millis(RETRY_MILLIS);
                }
            }
        }));
    }

    /** Connects to a worker, authenticates if the run is secure, and selects the database. */
    RedisConnection connect(String worker, int database) throws IOException {
        Optional<SecureRun> secure = cluster.secure();
        Socket socket =
                secure.isPresent() ? secure.get().tls().getSocketFactory().createSocket() : new Socket();
        RedisConnection connection = new RedisConnection(socket, cluster.redisAddress(worker), REPLY_TIMEOUT);
        try {
            if (secure.isPresent()) {
                // While security is off this fails, and is not needed.
                connection.call("AUTH", SecureRun.USER, SecureRun.PASSWORD);
            }
            String selected = connection.call("SELECT", Integer.toString(database));
            if (!selected.equals("+OK")) {
                throw new IOException("SELECT returned " + selected);
            }
            return connection;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    boolean isStopped() {
        return stopped;
    }

    /** Repeats a command while it is rejected. Returns its reply; empty after any other error, or if the run has ended. */
    Optional<String> call(RedisConnection connection, String... arguments) throws IOException {
        while (!stopped) {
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
                counts.merge(outcome, 1L, Long::sum);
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
        if (!reply.startsWith("-UNKNOWN") || waited.compareTo(MIN_RETRY_TIME) < 0) {
            violations.violation("%s returned '%s' after %d ms".formatted(command, reply, waited.toMillis()));
        }
    }

    /** Returns the number of {@linkplain #call calls} by outcome. */
    Map<String, Long> counts() {
        return counts;
    }

    /** Stops the clients and waits for their calls in flight. */
    @Override
    public void close() {
        stopped = true;
        try {
            for (Thread thread : threads) {
                thread.join(STOP_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
