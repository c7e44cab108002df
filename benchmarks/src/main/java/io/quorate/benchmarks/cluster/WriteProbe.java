package io.quorate.benchmarks.cluster;

import io.quorate.acceptance.harness.ClientThreads;
import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes to one partition every few milliseconds without waiting for responses, so that a hanging write does not hide a
 * later successful one. Thread-safe.
 */
final class WriteProbe implements AutoCloseable {
    private static final long STEP_MILLIS = 10;
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);
    private static final int SUCCESS = 2;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<URI> targets;
    private final ClientThreads writer = new ClientThreads(Thread.ofPlatform().daemon());
    private int writes;
    private volatile @Nullable Waiter waiter;

    /** A pending wait for the acknowledgement of a write sent at or after {@code sinceNanos}. */
    private record Waiter(long sinceNanos, CompletableFuture<Long> acknowledgedNanos) {}

    /**
     * @param workers the HTTP addresses, used round-robin
     * @param partitions the number of partitions in the cluster
     */
    WriteProbe(List<String> workers, int partition, int partitions) {
        String key = key(partition, partitions);
        targets = workers.stream()
                .map(worker -> URI.create(worker + "/kv/" + key))
                .toList();
        writer.repeat(STEP_MILLIS, this::write);
    }

    /** A key of that partition. */
    static String key(int partition, int partitions) {
        Partitioning partitioning = new Partitioning(partitions);
        return IntStream.range(0, Integer.MAX_VALUE)
                .mapToObj(number -> "probe-" + number)
                .filter(key -> partitioning.of(Bytes.utf8(key)) == partition)
                .findFirst()
                .orElseThrow();
    }

    private void write() {

        HttpRequest request = HttpRequest.newBuilder(targets.get(writes % targets.size()))
                .timeout(RESPONSE_TIMEOUT)
                .PUT(BodyPublishers.ofString(Integer.toString(writes++)))
                .build();
        long sentNanos = System.nanoTime();
        var _ = http.sendAsync(request, BodyHandlers.discarding())
                .thenAccept(response -> onResponse(sentNanos, response));
    }

    private void onResponse(long sentNanos, HttpResponse<?> response) {
        long now = System.nanoTime();
        Waiter waiting = waiter;
        if (waiting != null && response.statusCode() / 100 == SUCCESS && sentNanos - waiting.sinceNanos >= 0) {
            waiting.acknowledgedNanos.complete(now);
        }
    }

    /**
     * Returns the time until the first acknowledgement of a write that is sent from now on.
     *
     * @throws IllegalStateException on timeout
     */
    Duration timeUntilAcknowledged(Duration timeout) {
        Waiter waiting = new Waiter(System.nanoTime(), new CompletableFuture<>());
        waiter = waiting;
        try {
            return Duration.ofNanos(
                    waiting.acknowledgedNanos.get(timeout.toMillis(), TimeUnit.MILLISECONDS) - waiting.sinceNanos);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException(
                    "No write to %s was acknowledged for %d s.".formatted(targets.getFirst(), timeout.toSeconds()), e);
        }
    }

    @Override
    public void close() {
        writer.close();
        http.shutdownNow();
    }
}
