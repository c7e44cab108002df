package io.quorate.http;

import static io.quorate.http.HttpFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.http.outgoing.Dialer;
import io.quorate.http.outgoing.ScanPositionClient;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resolving SCAN cursors over a real connection. */
class ScanPositionHttpTest {
    private final HttpFixture fixture = new HttpFixture();
    private final int port = fixture.worker(new FakeWorkerService("w1"));
    private final Vertx vertx = Vertx.vertx();
    private final ScanPositionClient client = new ScanPositionClient(vertx, Dialer.PLAINTEXT, 2_000);

    @AfterEach
    void close() {
        HttpFixture.await(client.close());
        HttpFixture.await(vertx.close());
        fixture.close();
    }

    private Optional<Bytes> ask(String address, long cursor) throws Exception {
        CompletableFuture<Optional<Bytes>> response = new CompletableFuture<>();
        vertx.runOnContext(_ -> client.fetch(address, cursor, response::complete));
        return response.get(10, TimeUnit.SECONDS);
    }

    @Test
    void aWorkerFetchesAPositionFromAnother() throws Exception {
        String address = "http://127.0.0.1:" + port;
        assertThat(ask(address, 7)).contains(Bytes.utf8("0000key"));
        assertThat(ask(address, 8)).isEmpty();
        assertThat(ask("http://127.0.0.1:1", 7)).isEmpty();
    }

    @Test
    void anUnknownCursorIsGone() throws IOException {
        ReceivedResponse response = send(port, "GET", "/scan-position?cursor=8");
        assertThat(response.status()).isEqualTo(410);
        assertThat(response.json().path("type").stringValue()).isEqualTo("urn:quorate:problem:position-gone");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?cursor=", "?cursor=x", "?cursor=-1", "?cursor=7&nobody=knows"})
    void aMalformedCursorIsRejected(String query) throws IOException {
        assertThat(send(port, "GET", "/scan-position" + query).status()).isEqualTo(400);
    }
}
