package io.quorate.acceptance.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.fault.FaultScheduler;
import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Increments a counter in each partition through each worker, five times a second, and notes how long that takes. */
final class PacedCounters implements AutoCloseable {
    private static final int STREAK = 3;

    private final TorturedCluster cluster;
    private final List<Counter> counters = new ArrayList<>();
    private final Queue<String> losses = new ConcurrentLinkedQueue<>();
    private volatile long limitNanos;
    private volatile boolean isClosed;

    private record Counter(String worker, String key, AtomicInteger promptInARow) {}

    PacedCounters(TorturedCluster cluster) {
        this.cluster = cluster;
        Partitioning partitioning = new Partitioning(RunPlan.PARTITIONS);
        for (String worker : RunPlan.WORKERS) {
            Map<Integer, String> keys = new TreeMap<>();
            IntStream.range(0, 1_000)
                    .mapToObj(number -> worker + "-" + number)
                    .forEach(key -> keys.put(partitioning.of(Bytes.utf8(key)), key));
            keys.values().forEach(key -> counters.add(new Counter(worker, key, new AtomicInteger())));
        }
        counters.forEach(counter -> Thread.startVirtualThread(() -> run(counter)));
    }

    private void run(Counter counter) {
        long acknowledged = 0;
        while (!isClosed && Pause.millis(200)) {
            try (var connection =
                    new RedisConnection(new Socket(), cluster.redisAddress(counter.worker), Duration.ofSeconds(30))) {
                while (!isClosed && Pause.millis(200)) {
                    long startNanos = System.nanoTime();
                    String reply = connection.call("INCR", counter.key);
                    boolean isPrompt = reply.startsWith(":") && System.nanoTime() - startNanos < limitNanos;
                    if (reply.startsWith(":")) {
                        long value = Long.parseLong(reply.substring(1));
                        if (value <= acknowledged) {
                            losses.add(counter.key + " is " + value + " after " + acknowledged);
                        }
                        acknowledged = value;
                    }
                    counter.promptInARow.updateAndGet(count -> isPrompt ? count + 1 : 0);
                }
            } catch (IOException closed) {
                counter.promptInARow.set(0);
            }
        }
    }

    /** Waits until several writes in a row to each counter are within the limit, and checks that none was lost. */
    void awaitPrompt(Duration limit, String... exceptAt) {
        limitNanos = limit.toNanos();
        counters.forEach(counter -> counter.promptInARow.set(0));
        await("prompt writes")
                .atMost(FaultScheduler.HEALTHY_TIMEOUT.multipliedBy(2))
                .until(() -> counters.stream()
                        .allMatch(counter ->
                                List.of(exceptAt).contains(counter.worker) || counter.promptInARow.get() >= STREAK));
        assertThat(losses).isEmpty();
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
