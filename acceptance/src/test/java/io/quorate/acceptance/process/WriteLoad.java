package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients that write numbered values and record the outcome of each write.
 *
 * <p>Each key has one client with one write in flight. Successive writes go to the workers round-robin.
 */
final class WriteLoad implements AutoCloseable {
    private static final long PAUSE_MILLIS = 50;

    private final ClusterUnderTest cluster;
    private final List<String> workers;
    private final Map<String, History> histories = new ConcurrentHashMap<>();
    private final ScheduledExecutorService clients;
    private final List<ScheduledFuture<?>> running = new ArrayList<>();
    private final AtomicInteger attempts = new AtomicInteger();

    private WriteLoad(ClusterUnderTest cluster, int clients) {
        this.cluster = cluster;
        this.workers = cluster.workers();
        this.clients = Executors.newScheduledThreadPool(clients);
    }

    /** Starts one client per partition. The keys initially hold {@code before}; "" means absent. */
    static WriteLoad on(ClusterUnderTest cluster, List<String> keys, int partitions, String before) {
        Map<Integer, List<String>> byPartition = new TreeMap<>();
        for (String key : keys) {
            byPartition
                    .computeIfAbsent(ClusterUnderTest.partition(key, partitions), each -> new ArrayList<>())
                    .add(key);
        }
        WriteLoad load = new WriteLoad(cluster, byPartition.size());
        keys.forEach(key -> load.histories.put(key, new History(before)));
        byPartition.values().forEach(load::startClient);
        return load;
    }

    private void startClient(List<String> keys) {
        int[] turn = {0};
        running.add(clients.scheduleWithFixedDelay(
                () -> attempt(keys.get(turn[0]++ % keys.size())), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS));
    }

    private void attempt(String key) {
        History history = history(key);
        int number = history.begin();
        long begunNanos = System.nanoTime();
        String worker = workers.get(Math.floorMod(attempts.getAndIncrement(), workers.size()));
        try {
            history.end(
                    number,
                    begunNanos,
                    cluster.put(worker, key, Integer.toString(number)).status());
        } catch (ConnectException neverSent) {
            history.refused(number);
        } catch (IOException unanswered) {
            // The outcome remains unknown.
        }
    }

    private History history(String key) {
        History history = histories.get(key);
        if (history == null) {
            throw new IllegalArgumentException(key);
        }
        return history;
    }

    /** Waits until this many writes have been acknowledged in total. */
    void awaitAcknowledged(int writes) {
        await("acknowledged writes")
                .atMost(Duration.ofSeconds(60))
                .until(() -> histories.values().stream()
                                .mapToInt(History::acknowledgedWrites)
                                .sum()
                        >= writes);
    }

    /** Returns the time until every partition had acknowledged a write that started after {@code sinceNanos}. */
    Duration returned(long sinceNanos, int partitions, Duration timeout) {
        await("a write to each partition after the fault")
                .atMost(timeout)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> firstSuccesses(sinceNanos, partitions).size() == partitions);
        return Duration.ofNanos(firstSuccesses(sinceNanos, partitions).values().stream()
                        .mapToLong(Long::longValue)
                        .max()
                        .orElseThrow()
                - sinceNanos);
    }

    private Map<Integer, Long> firstSuccesses(long sinceNanos, int partitions) {
        Map<Integer, Long> first = new TreeMap<>();
        histories.forEach((key, history) -> history.firstSuccessAfter(sinceNanos)
                .ifPresent(nanos -> first.merge(ClusterUnderTest.partition(key, partitions), nanos, Math::min)));
        return first;
    }

    /** Stops the clients after their current writes, and asserts that every status was 2xx, 503 or 504. */
    void stop() {
        running.forEach(client -> client.cancel(false));
        clients.shutdown();
        try {
            assertThat(clients.awaitTermination(30, TimeUnit.SECONDS))
                    .as("clients end")
                    .isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        histories.forEach((key, history) -> assertThat(history.unexpectedStatuses())
                .as("unexpected statuses for %s", key)
                .isEmpty());
    }

    /** Asserts that the value is the key's last acknowledged one, or one with an unknown outcome; "" means absent. */
    void assertAllowed(String key, String value) {
        Set<String> allowed = history(key).allowed();
        assertThat(allowed)
                .as("what %s may hold; it holds '%s'; %s", key, value, history(key))
                .contains(value);
    }

    /** Returns the counts of acknowledged, rejected and unknown writes. */
    String summary() {
        return histories.values().stream().mapToInt(History::acknowledgedWrites).sum() + " acknowledged, "
                + histories.values().stream().mapToInt(History::refusedWrites).sum() + " rejected, "
                + histories.values().stream().mapToInt(History::unknownWrites).sum() + " unknown";
    }

    @Override
    public void close() {
        clients.shutdownNow();
    }

    /** The outcomes of the writes to one key. */
    private static final class History {
        private final Set<Integer> unknown = new HashSet<>();
        private final List<long[]> successes = new ArrayList<>();
        private final Set<Integer> unexpected = new HashSet<>();
        private final String before;
        private int begun;
        private int refused;
        private int lastAcknowledged;

        History(String before) {
            this.before = before;
        }

        synchronized int begin() {
            begun++;
            unknown.add(begun);
            return begun;
        }

        synchronized void end(int number, long begunNanos, int status) {
            if (status / 100 == 2) {
                unknown.remove(number);
                lastAcknowledged = number;
                successes.add(new long[] {begunNanos, System.nanoTime()});
            } else if (status == 503) {
                refused(number);
            } else if (status != 504) {
                unexpected.add(status);
            }
        }

        synchronized void refused(int number) {
            unknown.remove(number);
            refused++;
        }

        synchronized Set<Integer> unexpectedStatuses() {
            return Set.copyOf(unexpected);
        }

        synchronized java.util.OptionalLong firstSuccess(long sinceNanos) {
            return successes.stream()
                    .filter(success -> success[0] - sinceNanos >= 0)
                    .mapToLong(success -> success[1])
                    .findFirst();
        }

        java.util.Optional<Long> firstSuccessAfter(long sinceNanos) {
            java.util.OptionalLong first = firstSuccess(sinceNanos);
            return first.isPresent() ? java.util.Optional.of(first.getAsLong()) : java.util.Optional.empty();
        }

        /** A write with an unknown outcome may still have been in flight, so it may take effect after a later one. */
        synchronized Set<String> allowed() {
            Set<String> allowed = new HashSet<>();
            allowed.add(lastAcknowledged == 0 ? before : Integer.toString(lastAcknowledged));
            unknown.forEach(number -> allowed.add(Integer.toString(number)));
            return allowed;
        }

        synchronized int acknowledgedWrites() {
            return successes.size();
        }

        synchronized int refusedWrites() {
            return refused;
        }

        synchronized int unknownWrites() {
            return unknown.size();
        }

        @Override
        public synchronized String toString() {
            return begun + " begun, last acknowledged " + lastAcknowledged + ", unknown " + unknown;
        }
    }
}
