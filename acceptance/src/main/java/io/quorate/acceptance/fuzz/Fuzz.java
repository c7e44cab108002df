package io.quorate.acceptance.fuzz;

import io.quorate.acceptance.harness.ControllerView;
import io.quorate.transfer.admin.Http;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Sends random requests to a cluster, validates every response, and verifies the cluster's data afterwards. */
final class Fuzz {
    private static final long PROGRESS_INTERVAL = 100_000;

    private final FuzzedCluster cluster;
    private final long seed;
    private final int connections;
    private final Consumer<String> events;
    private final FuzzStatistics statistics;

    /**
     * @param connections the number of concurrent connections
     * @param events receives progress messages
     */
    Fuzz(FuzzedCluster cluster, long seed, int connections, FuzzStatistics statistics, Consumer<String> events) {
        this.cluster = cluster;
        this.seed = seed;
        this.connections = connections;
        this.statistics = statistics;
        this.events = events;
    }

    /**
     * Sends consecutively numbered bursts until at least {@code requests} requests have been sent.
     *
     * @param first the number of the first burst
     */
    FuzzReport run(long first, long requests) {
        List<Integer> ports = cluster.ports();
        long startNanos = System.nanoTime();
        try (Http http = new Http();
                ControllerView controller = new ControllerView("http://127.0.0.1:" + ports.getFirst())) {
            CanaryKeys canaries =
                    new CanaryKeys(http, controller, ports.subList(1, ports.size()), statistics::violation);
            canaries.resetAndAwaitHealthy();
            canaries.write("before");
            sendAll(generator(canaries, ports), ports, new AtomicLong(first), requests);
            canaries.resetAndAwaitHealthy();
            canaries.check("before");
            canaries.write("after");
            canaries.check("after");
        }
        return statistics.report(seed, (System.nanoTime() - startNanos) / 1e9);
    }

    private BurstGenerator generator(CanaryKeys canaries, List<Integer> ports) {
        RequestDictionary dictionary = RequestDictionary.of(ports.subList(0, 2).stream()
                .map(port -> canaries.get(port, "/openapi.json").json())
                .toList());
        return new BurstGenerator(seed, dictionary, ports.size());
    }

    private void sendAll(BurstGenerator generator, List<Integer> ports, AtomicLong next, long requests) {
        AtomicLong nextProgress = new AtomicLong(PROGRESS_INTERVAL);
        try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, connections)
                    .forEach(sender -> senders.execute(() -> {
                        while (statistics.sent() < requests) {
                            Burst burst = generator.burst(next.getAndIncrement());
                            send(burst, ports.get(burst.target()));
                            long threshold = nextProgress.get();
                            if (statistics.sent() >= threshold
                                    && nextProgress.compareAndSet(threshold, threshold + PROGRESS_INTERVAL)) {
                                events.accept(threshold + " requests sent");
                            }
                        }
                    }));
        }
    }

    private void send(Burst burst, int port) {
        try {
            Received received = FuzzConnection.send(burst, port);
            statistics.add(burst, received, ResponseRules.violations(burst, received));
        } catch (IOException refused) {
            statistics.violation("cannot connect for burst " + burst.number() + ": " + refused);
        } catch (RuntimeException bug) {
            statistics.violation("cannot validate burst " + burst.number() + ": " + bug);
        }
    }
}
