package io.quorate.benchmarks.mix;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Polling;
import io.quorate.benchmarks.LoopbackStore;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.wire.Content;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PacedClientsTest {
    private static final long GAP_NANOS = 1_000_000;

    private record Loopback(LoopbackStore server) implements Store {
        @Override
        public LoadGenerator generator() {
            throw new UnsupportedOperationException();
        }

        @Override
        public InetSocketAddress address(int unused) {
            return server.address();
        }

        @Override
        public List<ProcessHandle> processes() {
            return List.of();
        }

        @Override
        public String version() {
            return "";
        }

        @Override
        public void close() {}
    }

    @Test
    void everyRequestThatWasDueDuringAStallIsSentAndCountsItsWait() throws IOException {
        CompletableFuture<Void> stall = new CompletableFuture<>();
        try (LoopbackStore server = LoopbackStore.honest()) {
            PacedClients clients = new PacedClients(new Loopback(server), _ -> GAP_NANOS, _ -> redis -> {
                stall.join();
                redis.get("key");
            });
            clients.awaitElapsed(500 * GAP_NANOS);
            stall.complete(null);
            clients.close();

            clients.requireNoErrors();
            Histogram nanos = clients.takeNanos();
            assertThat(nanos.getCountBetweenValues(100 * GAP_NANOS, nanos.getMaxValue()))
                    .isGreaterThanOrEqualTo(400);
        }
    }

    @Test
    void shortCommandsAreSentAndMeasuredUntilTheTaskHasEnded() throws IOException {
        try (LoopbackStore server = LoopbackStore.honest()) {
            ShortCommands.Observed<Boolean> observed = new ShortCommands(new Loopback(server), new Content(20), 1)
                    .during(
                            () -> {
                                int before = server.commands();
                                return Polling.until(Duration.ofSeconds(60), () -> server.commands() > before + 500);
                            },
                            Duration.ZERO);
            assertThat(observed.result()).isTrue();
            assertThat(observed.latency().p99()).isPositive();
        }
    }
}
