package io.quorate.platform.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.platform.threads.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescriptorBudgetTest {
    private final DescriptorBudget budget = new DescriptorBudget(1_024);

    @ParameterizedTest
    @CsvSource({
        "1024, 1, 176, 528",
        "1024, 5, 44, 228",
        "1024, 20, 20, 16",
        "65536, 1, 14288, 42864",
        "65536, 16, 1756, 28096"
    })
    void storesAndClientsShareWhatIsNotReserved(int limit, int nodes, int storeFiles, int clients) {
        DescriptorBudget divided = new DescriptorBudget(limit);
        divided.divideAmong(nodes);

        assertThat(divided.storeFiles()).isEqualTo(storeFiles);
        assertThat(divided.maxClients()).isEqualTo(clients);
    }

    @Test
    void aClosedConnectionMakesRoomForAnother() {
        List<EmbeddedChannel> clients = channels(budget.maxClients());
        assertThat(clients).allMatch(budget::tryAdmit);
        assertThat(budget.tryAdmit(new EmbeddedChannel())).isFalse();

        var _ = clients.getFirst().close();

        assertThat(budget.tryAdmit(new EmbeddedChannel())).isTrue();
    }

    @Test
    void rejectedConnectionsDisplaceTheLeastRecentlyUsedOne() {
        List<EmbeddedChannel> rejected = channels(budget.maxSurplus());
        rejected.forEach(budget::reject);
        budget.retain(rejected.get(0));
        assertThat(budget.tryAdmit(rejected.get(1))).isTrue();

        channels(2).forEach(budget::reject);

        rejected.forEach(EmbeddedChannel::runPendingTasks);
        assertThat(rejected).filteredOn(channel -> !channel.isOpen()).containsExactly(rejected.get(2));
    }

    @Test
    void aBusyLoopLeavesNewConnectionsInTheKernel() throws Exception {
        Vertx vertx =
                Vertx.builder().withTransport(AcceptThrottle.transport(budget)).build();
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        AtomicInteger handled = new AtomicInteger();
        List<Socket> clients = new ArrayList<>();
        try {
            int port = vertx.createNetServer()
                    .connectHandler(_ -> {
                        resumed.join();
                        handled.incrementAndGet();
                    })
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            long before = openDescriptors();
            for (int i = 0; i < 100; i++) {
                clients.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }

            // Each iteration of the accepting loop would take at least one connection.
            for (int i = 0; i < clients.size(); i++) {
                ((VertxInternal) vertx)
                        .acceptorEventLoopGroup()
                        .schedule(() -> {}, 1, TimeUnit.MILLISECONDS)
                        .get();
            }

            assertThat(openDescriptors() - before - clients.size()).isLessThan(20);
            resumed.complete(true);
            Waiting.until(() -> handled.get() == clients.size());
        } finally {
            resumed.complete(true);
            for (Socket client : clients) {
                client.close();
            }
            vertx.close().await();
        }
    }

    private static long openDescriptors() {
        return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getOpenFileDescriptorCount();
    }

    private static List<EmbeddedChannel> channels(int count) {
        return Stream.generate(EmbeddedChannel::new).limit(count).toList();
    }
}
