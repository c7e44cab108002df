package io.quorate.acceptance.fuzz;

import io.quorate.acceptance.harness.ControllerView;
import io.quorate.transfer.admin.Http;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Sends random requests to a cluster, validates every response, and verifies the cluster's data afterwards.
 *
 * @param ports of the controller and of the workers
 * @param events receives progress messages
 */
record Fuzz(List<Integer> ports, FuzzReport report, Consumer<String> events) {
    private static final long PROGRESS_INTERVAL = 100_000;

    /**
     * Sends consecutively numbered bursts until at least {@code requests} requests have been sent.
     *
     * @param first the number of the first burst
     * @param connections the number of concurrent connections
     */
    void run(long first, long requests, int connections) {
        try (Http http = new Http();
                ControllerView controller = new ControllerView("http://127.0.0.1:" + ports.getFirst())) {
            CanaryKeys canaries = new CanaryKeys(http, controller, ports.subList(1, ports.size()), report::violation);
            canaries.resetAndAwaitHealthy();
            canaries.write("before");
            RequestDictionary dictionary = RequestDictionary.of(ports.subList(0, 2).stream()
                    .map(port -> canaries.get(port, "/openapi.json").json())
                    .toList());
            BurstGenerator generator = new BurstGenerator(report.seed, dictionary, ports.size());
            AtomicLong next = new AtomicLong(first);
            try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int sender = 0; sender < connections; sender++) {
                    senders.execute(() -> {
                        while (report.sent() < requests) {
                            send(generator.burst(next.getAndIncrement()));
                        }
                    });
                }
            }
            canaries.resetAndAwaitHealthy();
            canaries.check("before");
            canaries.write("after");
            canaries.check("after");
        }
    }

    private void send(Burst burst) {
        try {
            Received received = FuzzConnection.send(burst, ports.get(burst.target()));
            long sent = report.add(burst, received);
            if (sent % PROGRESS_INTERVAL < burst.requests()) {
                events.accept(sent - sent % PROGRESS_INTERVAL + " requests sent");
            }
            ResponseRules.violations(burst, received)
                    .forEach(
                            each -> report.violation("burst " + burst.number() + ", " + each + "\nto " + burst.text()));
        } catch (IOException refused) {
            report.violation("cannot connect for burst " + burst.number() + ": " + refused);
        } catch (RuntimeException bug) {
            report.violation("cannot validate burst " + burst.number() + ": " + bug);
        }
    }
}
