package io.quorate.http;

import static io.quorate.http.HttpFixture.putJson;
import static io.quorate.http.HttpFixture.send;
import static io.quorate.http.HttpFixture.sendBody;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.ClusterMap;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ETags in caching and in conditional requests. */
class EntityTagsHttpTest {
    private static final String OBJECT = "Accept: application/json";
    private static final String BYTES = "Accept: application/octet-stream";

    private final HttpFixture fixture = new HttpFixture();
    private final FakeWorkerService worker = new FakeWorkerService("w1");
    private final int port = fixture.worker(worker);

    @BeforeEach
    void store() throws IOException {
        putJson(port, "/kv/json", "{\"value\":\"hi\"}");
        sendBody(port, "PUT", "/kv/bytes", "hi", "Content-Type: text/plain");
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private String tag(String path, String accept) throws IOException {
        return send(port, "GET", path, accept).header("ETag").orElseThrow();
    }

    /** A browser caches one response per URL and revalidates with its tag even if the Accept header differs. */
    @ParameterizedTest
    @ValueSource(strings = {"/kv/json", "/kv/bytes"})
    void theTagOfOneFormDoesNotValidateTheOther(String path) throws IOException {
        String object = tag(path, OBJECT);
        String bytes = tag(path, BYTES);
        assertThat(send(port, "GET", path, OBJECT, "If-None-Match: " + bytes).text())
                .startsWith("{\"key\":");
        assertThat(send(port, "GET", path, BYTES, "If-None-Match: " + object).text())
                .isEqualTo("hi");
        assertThat(send(port, "GET", path, OBJECT, "If-None-Match: " + object).status())
                .isEqualTo(304);
        ReceivedResponse unchanged = send(port, "HEAD", path, BYTES, "If-None-Match: " + object + ", W/" + bytes);
        assertThat(unchanged.status()).isEqualTo(304);
        assertThat(unchanged.headers())
                .containsEntry("etag", bytes)
                .containsEntry("vary", "accept")
                .containsEntry("cache-control", "no-store");
    }

    @Test
    void theQuotedRevisionIsTheTagOfTheStoredForm() throws IOException {
        assertThat(tag("/kv/json", OBJECT)).isEqualTo("\"3-41\"").isEqualTo(tag("/kv/json", "Accept: */*"));
        assertThat(tag("/kv/bytes", BYTES)).isEqualTo("\"3-42\"").isEqualTo(tag("/kv/bytes", "Accept: */*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {OBJECT, BYTES})
    void aWriteAcceptsTheTagOfEitherForm(String accept) throws IOException {
        for (String path : List.of("/kv/json", "/kv/bytes")) {
            String tag = tag(path, accept);
            assertThat(sendBody(port, "PUT", path, "hi", "If-None-Match: " + tag)
                            .status())
                    .isEqualTo(412);
            assertThat(sendBody(port, "PUT", path, "hi", "If-Match: " + tag).status())
                    .isEqualTo(200);
            assertThat(sendBody(port, "PUT", path, "hi", "If-Match: " + tag).status())
                    .isEqualTo(412);
        }
    }

    @Test
    void aReadSupportsIfMatch() throws IOException {
        for (String tag : List.of("*", "\"3-41\"", tag("/kv/json", BYTES))) {
            assertThat(send(port, "GET", "/kv/json", "If-Match: " + tag).status())
                    .isEqualTo(200);
        }
        ReceivedResponse other = send(port, "GET", "/kv/json", "If-Match: \"3-40\"");
        assertThat(other.status()).isEqualTo(412);
        assertThat(other.header("ETag")).contains("\"3-41\"");
        assertThat(send(port, "GET", "/kv/none", "If-Match: *").status()).isEqualTo(404);
    }

    /** An explanation differs each time, although the key does not. */
    @Test
    void anExplainedReadIsNever304() throws IOException {
        worker.map = new ClusterMap(3, Optional.empty(), 8, 3, 2, Map.of(), Map.of());
        assertThat(send(port, "GET", "/kv/json?explain=true", "If-None-Match: \"3-41\"")
                        .status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/kv", "/keys", "/health", "/map", "/metrics", "/openapi.json", "/nowhere"})
    void noResponseIsCacheable(String path) throws IOException {
        assertThat(send(port, "GET", path).header("Cache-Control")).contains("no-store");
    }
}
