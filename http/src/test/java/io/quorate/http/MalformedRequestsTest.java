package io.quorate.http;

import static io.quorate.http.HttpFixture.head;
import static io.quorate.http.HttpFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses to malformed and unsupported requests. */
class MalformedRequestsTest {
    private final HttpFixture fixture = new HttpFixture();
    private final FakeWorkerService worker = new FakeWorkerService("w1");

    @AfterEach
    void close() {
        fixture.close();
    }

    private int port() {
        return fixture.worker(worker);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GARBAGE\r\n\r\n",
                "GET\r\n\r\n",
                "GET /health\r\n\r\n",
                "GET /health HTTP/1.2\r\nHost: localhost\r\n\r\n",
                "GET /health HTTP/2.0\r\nHost: localhost\r\n\r\n",
                "GET /health http/1.1\r\nHost: localhost\r\n\r\n",
                "GET /health FTP/1.1\r\nHost: localhost\r\n\r\n",
                "GET /health HTTP/1.1\r\nHost: localhost\r\nbroken header\r\n\r\n",
                "GET /health HTTP/1.1\r\nHost: localhost\r\nName with space: x\r\n\r\n",
                "PUT /kv/k HTTP/1.1\r\nHost: localhost\r\nContent-Length: -1\r\n\r\n",
                "PUT /kv/k HTTP/1.1\r\nHost: localhost\r\nContent-Length: x\r\n\r\n",
                "PUT /kv/k HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\nab",
                "\0\0\0\0\r\n\r\n",
                "\u0016\u0003\u0001\u0002\0\u0001\0\r\n\r\n",
                "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n",
                "CONNECT localhost:80 HTTP/1.1\r\nHost: localhost\r\n\r\n",
            })
    void malformedInputIsABadRequest(String request) throws IOException {
        int port = port();
        ReceivedResponse refused = send(port, request);
        assertThat(refused.status()).isBetween(400, 499);
        assertThat(refused.header("Content-Type")).contains("application/problem+json");
        assertThat(send(port, "GET", "/health").status()).isEqualTo(200);
        assertThat(worker.commands).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /health \u00d5HTTP/1.1\r\nHost: localhost\r\nX\u00f6: y\r\n\r\n",
                "GET /health \u00d5HTTP/1.1\r\nX\u00f6: y\r\n\r\n",
            })
    void theResponseDoesNotEchoMalformedInput(String request) throws IOException {
        try (RawConnection connection = new RawConnection(port()).send(request)) {
            assertThat(connection.all()).startsWith("HTTP/1.1 400 ").contains("application/problem+json");
        }
    }

    @Test
    void aMalformedHeadRequestGetsTheContentLengthOfItsProblem() throws IOException {
        try (RawConnection connection = new RawConnection(port())) {
            connection.send("HEAD /health HTTP/1.1\r\nHost: localhost\r\nX\u00f6: y\r\n\r\n");
            String response = connection.all();
            assertThat(response).startsWith("HTTP/1.1 400 ").endsWith("\r\n\r\n");
            assertThat(response.toLowerCase(Locale.ROOT)).containsPattern("content-length: [1-9]");
        }
    }

    @Test
    void oversizedHeadersAreRejected() throws IOException {
        assertThat(send(port(), "GET", "/health", "X-Long: " + "a".repeat(20_000))
                        .status())
                .isEqualTo(431);
    }

    @Test
    void aMalformedChunkClosesOnlyItsOwnConnection() throws IOException {
        int port = port();
        try (RawConnection connection = new RawConnection(port)) {
            connection.send(head("PUT", "/kv/k") + "Transfer-Encoding: chunked\r\n\r\nzz\r\nabc\r\n");
            assertThat(connection.isClosed()).isTrue();
        }
        assertThat(worker.commands).isEmpty();
        assertThat(send(port, "GET", "/health").status()).isEqualTo(200);
    }

    @Test
    void aProtocolUpgradeIsIgnored() throws IOException {
        ReceivedResponse response =
                send(port(), "GET", "/health", "Connection: Upgrade, HTTP2-Settings", "Upgrade: h2c");
        assertThat(response.status()).isEqualTo(200);
        assertThat(send(port(), "GET", "/kv/k", "Connection: Upgrade", "Upgrade: websocket")
                        .status())
                .isEqualTo(404);
    }
}
