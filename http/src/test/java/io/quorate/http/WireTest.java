package io.quorate.http;

import static io.quorate.http.HttpFixture.head;
import static io.quorate.http.HttpFixture.send;
import static io.quorate.http.HttpFixture.sendBody;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.worker.LoopServers;
import io.quorate.http.worker.WorkerHttp;
import io.quorate.platform.threads.Waiting;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connection handling for clients that are fast, slow, demanding or disconnected. */
class WireTest {
    private static final HttpSettings.Limit QUICK = new HttpSettings.Limit(10_000, 300, 300, 300);

    private final HttpFixture fixture = new HttpFixture();
    private final FakeWorkerService worker = new FakeWorkerService("w1");

    @AfterEach
    void close() {
        fixture.close();
    }

    private int port() {
        return fixture.worker(worker);
    }

    @Test
    void pipelinedRequestsGetResponsesInOrder() throws IOException {
        int requests = 2_000;
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < requests; i++) {
            all.append(head("PUT", "/kv/k" + i)).append("Content-Length: 3\r\n\r\nabc");
            all.append(head("GET", "/kv/k" + i)).append("\r\n");
        }
        try (RawConnection connection = new RawConnection(port())) {
            Thread.startVirtualThread(() -> sendQuietly(connection, all.toString()));
            for (int i = 0; i < requests; i++) {
                assertThat(connection.response().json().path("key").stringValue())
                        .isEqualTo("k" + i);
                assertThat(connection.response().text()).isEqualTo("abc");
            }
        }
    }

    private static void sendQuietly(RawConnection connection, String text) {
        try {
            connection.send(text);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void aSlowResponseBlocksOnlyItsOwnConnection() throws IOException {
        ConcurrentLinkedQueue<Runnable> held = new ConcurrentLinkedQueue<>();
        worker.held = Optional.of(held::add);
        int port = port();
        try (RawConnection waiting = new RawConnection(port)) {
            waiting.send(head("PUT", "/kv/slow") + "Content-Length: 1\r\n\r\nx" + head("GET", "/kv/slow") + "\r\n");
            assertThat(send(port, "GET", "/health").status()).isEqualTo(200);
            Waiting.until(() -> !held.isEmpty());
            held.remove().run();
            assertThat(waiting.response().status()).isEqualTo(201);
            assertThat(waiting.response().text()).isEqualTo("x");
        }
    }

    @Test
    void aDisconnectedClientGetsNoResponse() throws IOException {
        ConcurrentLinkedQueue<Runnable> held = new ConcurrentLinkedQueue<>();
        worker.held = Optional.of(held::add);
        int port = port();
        try (RawConnection gone = new RawConnection(port)) {
            gone.send(head("PUT", "/kv/k") + "Content-Length: 1\r\n\r\nx");
            Waiting.until(() -> !held.isEmpty());
        }
        held.remove().run();
        assertThat(send(port, "GET", "/kv/k").status()).isEqualTo(200);
    }

    @Test
    void aChunkedBodyIsReassembled() throws IOException {
        try (RawConnection connection = new RawConnection(port())) {
            connection.send(
                    head("PUT", "/kv/k") + "Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n");
            assertThat(connection.response().status()).isEqualTo(201);
            connection.send(head("GET", "/kv/k") + "\r\n");
            assertThat(connection.response().text()).isEqualTo("abcde");
        }
    }

    @Test
    void anOversizedBodyIsRejectedEarlyAndTheConnectionStaysOpen() throws IOException {
        try (RawConnection connection = new RawConnection(port())) {
            connection.send(head("PUT", "/kv/k") + "Content-Length: 100000\r\n\r\n");
            assertThat(connection.response().status()).isEqualTo(413);
            connection.send("x".repeat(100_000) + head("GET", "/health") + "\r\n");
            assertThat(connection.response().status()).isEqualTo(200);
            connection.send(head("PUT", "/kv/k") + "Transfer-Encoding: chunked\r\n\r\n");
            String chunk = "400\r\n" + "x".repeat(1_024) + "\r\n";
            connection.send(chunk.repeat(5));
            assertThat(connection.response().status()).isEqualTo(413);
            connection.send(chunk.repeat(20) + "0\r\n\r\n" + head("GET", "/health") + "\r\n");
            assertThat(connection.response().status()).isEqualTo(200);
        }
        assertThat(worker.commands).isEmpty();
    }

    @Test
    void expectContinueIsAcceptedOrRejected() throws IOException {
        try (RawConnection connection = new RawConnection(port())) {
            connection.send(head("PUT", "/kv/k", "Expect: 100-continue") + "Content-Length: 3\r\n\r\n");
            assertThat(connection.response().status()).isEqualTo(100);
            connection.send("abc");
            assertThat(connection.response().status()).isEqualTo(201);
            connection.send(head("PUT", "/kv/k", "Expect: 100-continue") + "Content-Length: 5000\r\n\r\n");
            assertThat(connection.response().status()).isEqualTo(413);
        }
    }

    @Test
    void bodiesBeyondTheBudgetAreRejectedUntilOthersComplete() throws IOException {
        int port = fixture.worker(worker, HttpFixture.settings(), fixture.memory(4_000));
        try (RawConnection first = new RawConnection(port)) {
            first.send(head("PUT", "/kv/a") + "Content-Length: 4000\r\n\r\n" + "x".repeat(3_999));
            Waiting.until(
                    () -> sendBody(port, "PUT", "/kv/b", "x".repeat(4_000)).status() == 503);
            first.send("x");
            assertThat(first.response().status()).isEqualTo(201);
        }
        assertThat(sendBody(port, "PUT", "/kv/b", "x".repeat(4_000)).status()).isEqualTo(201);
    }

    @Test
    void aTruncatedBodyIsNeverStoredAndReleasesItsBudget() throws IOException {
        int port = fixture.worker(worker, HttpFixture.settings(), fixture.memory(3_400));
        for (int i = 0; i < 5; i++) {
            try (RawConnection cut = new RawConnection(port)) {
                cut.send(head("PUT", "/kv/a") + "Content-Length: 4000\r\n\r\n" + "x".repeat(3_999));
            }
        }
        Waiting.until(() -> sendBody(port, "PUT", "/kv/b", "x".repeat(4_000)).status() == 201);
        assertThat(worker.records).containsOnlyKeys(Bytes.utf8("b"));
    }

    @Test
    void anHttp10ClientIsServedAndItsConnectionClosed() throws IOException {
        try (RawConnection connection = new RawConnection(port())) {
            connection.send("GET /health HTTP/1.0\r\n\r\n");
            assertThat(connection.response().status()).isEqualTo(200);
            assertThat(connection.isClosed()).isTrue();
        }
    }

    @Test
    void anIdleConnectionOrAPartialRequestTimesOut() throws IOException {
        int port = fixture.worker(worker, HttpFixture.settings().withLimits(QUICK));
        try (RawConnection silent = new RawConnection(port);
                RawConnection half = new RawConnection(port).send("GET /health HTT");
                RawConnection body = new RawConnection(port)) {
            body.send(head("PUT", "/kv/k") + "Content-Length: 10\r\n\r\nabc");
            assertThat(silent.isClosed()).isTrue();
            assertThat(half.isClosed()).isTrue();
            assertThat(body.isClosed()).isTrue();
        }
        assertThat(worker.commands).isEmpty();
    }

    @Test
    void aClientThatDoesNotReadIsDisconnected() throws IOException {
        HttpSettingsBuilder large = HttpFixture.settings().withLimits(QUICK).withMaxValueBytes(8 << 20);
        int port = fixture.worker(worker, large);
        worker.store(Bytes.utf8("k"), Value.raw(Bytes.wrap(new byte[8 << 20]), "a/b"), new Revision(1, 1));
        try (RawConnection deaf = new RawConnection(port)) {
            String request = head("GET", "/kv/k") + "\r\n";
            Waiting.until(() -> {
                try {
                    deaf.send(request);
                    return false;
                } catch (IOException closed) {
                    return true;
                }
            });
        }
        assertThat(fixture.metered.size()).isLessThan(20);
        assertThat(send(port, "GET", "/health").status()).isEqualTo(200);
    }

    @Test
    void connectionsBeyondTheLimitServeOnlyProbesUntilThereIsRoom() throws IOException {
        HttpSettings.Limit two = new HttpSettings.Limit(2, 60_000, 60_000, 60_000);
        int port = fixture.worker(worker, HttpFixture.settings().withLimits(two));
        List<RawConnection> open = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            RawConnection connection = new RawConnection(port).send(head("GET", "/health") + "\r\n");
            assertThat(connection.response().status()).isEqualTo(200);
            open.add(connection);
        }
        try (RawConnection third = new RawConnection(port)) {
            assertThat(third.send(head("GET", "/livez") + "\r\n").response().status())
                    .isEqualTo(200);
            String read = head("GET", "/kv/key") + "\r\n";
            assertThat(third.send(read).response().status()).isEqualTo(503);

            open.getFirst().close();
            Waiting.until(() -> third.send(read).response().status() != 503);
        }
        open.getLast().close();
    }

    @Test
    void aPortInUseIsReportedWithARemedy() {
        int port = port();
        assertThatThrownBy(() -> fixture.worker(
                        new FakeWorkerService("w2"), HttpFixture.settings().withAddress("127.0.0.1", port)))
                .hasMessageContaining("127.0.0.1:" + port + ": the port is already in use")
                .hasMessageContaining("choose another");
        assertThatThrownBy(() -> fixture.worker(
                        new FakeWorkerService("w2"), HttpFixture.settings().withAddress("192.0.2.1", 0)))
                .hasMessageContaining("Cannot listen on 192.0.2.1:0");
    }

    @Test
    void closingCompletesRequestsInFlightAndAcceptsNoMore() throws IOException {
        ConcurrentLinkedQueue<Runnable> held = new ConcurrentLinkedQueue<>();
        worker.held = Optional.of(held::add);
        Vertx vertx = fixture.vertx;
        var context = ((io.vertx.core.internal.VertxInternal) vertx).createEventLoopContext();
        WorkerHttp http = new WorkerHttp(
                vertx,
                context,
                worker,
                HttpFixture.settings().build(),
                fixture.memory(1 << 20),
                () -> "",
                (_, _, _, _) -> {},
                new LoopServers(1));
        int port = HttpFixture.await(http.start());
        try (RawConnection connection = new RawConnection(port)) {
            connection.send(head("PUT", "/kv/k") + "Content-Length: 1\r\n\r\nx");
            Waiting.until(() -> !held.isEmpty());
            var closed = http.close(Duration.ofSeconds(10));
            held.remove().run();
            assertThat(connection.response().status()).isEqualTo(201);
            assertThat(connection.isClosed()).isTrue();
            HttpFixture.await(closed);
        }
        assertThatThrownBy(() -> new RawConnection(port)).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200})
    void aClientThatHasClosedItsSendingSideGetsAllResponses(int reads) throws IOException {
        ConcurrentLinkedQueue<Runnable> held = new ConcurrentLinkedQueue<>();
        worker.held = Optional.of(held::add);
        int port = port();
        try (RawConnection connection = new RawConnection(port)) {
            connection
                    .send(head("PUT", "/kv/k") + "Content-Length: 1\r\n\r\nx"
                            + (head("GET", "/kv/k") + "\r\n").repeat(reads) + "GET /kv")
                    .endSending();
            Waiting.until(() -> !held.isEmpty());
            assertThat(send(port, "GET", "/health").status()).isEqualTo(200);
            fixture.onWorkerLoop(held.remove());

            assertThat(connection.response().json().path("key").stringValue()).isEqualTo("k");
            for (int i = 0; i < reads; i++) {
                assertThat(connection.response().text()).isEqualTo("x");
            }
            assertThat(connection.isClosed()).isTrue();
        }
    }
}
