package io.quorate.http;

import static io.quorate.http.HttpFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.key.Database;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.ControllerService.WorkerView;
import java.io.IOException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests the web UI's listing of all keys in the cluster. */
class UiListingHttpTest {
    private final HttpFixture fixture = new HttpFixture();
    private final FakeControllerService controller = new FakeControllerService();
    private final FakeWorkerService worker = new FakeWorkerService("w1");
    private final int port = fixture.controller(controller);

    @BeforeEach
    void oneWorker() {
        worker.map = new ClusterMap(3, Optional.empty(), 2, 3, 2, Map.of(), Map.of());
        for (int i = 1; i <= 5; i++) {
            worker.store(Bytes.utf8("k" + i), Value.json("v" + i), new Revision(3, i));
        }
        worker.store(Bytes.utf8("other"), Value.json("v"), new Revision(3, 6));
        controller.workers.add(
                ClusterSamples.worker("w1", "http://127.0.0.1:" + fixture.worker(worker), WorkerView.Status.UP));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void keysComeInPagesWithValuesAndRevisions() throws IOException {
        List<String> pages = new ArrayList<>();
        String cursor = "";
        do {
            ReceivedResponse page = send(port, "GET", "/ui/api/kv?prefix=k&limit=2&values=true" + cursor);
            assertThat(page.status()).isEqualTo(200);
            assertThat(page.header("Quorate-Asked")).contains("w1");
            pages.add(page.json().path("items").toString());
            String next = page.json().path("cursor").asString("");
            cursor = next.isEmpty() ? "" : "&cursor=" + next;
        } while (!cursor.isEmpty());
        assertThat(pages)
                .containsExactly(
                        "[{\"key\":\"k1\",\"value\":\"v1\",\"revision\":\"3-1\"},{\"key\":\"k2\",\"value\":\"v2\",\"revision\":\"3-2\"}]",
                        "[{\"key\":\"k3\",\"value\":\"v3\",\"revision\":\"3-3\"},{\"key\":\"k4\",\"value\":\"v4\",\"revision\":\"3-4\"}]",
                        "[{\"key\":\"k5\",\"value\":\"v5\",\"revision\":\"3-5\"}]");
    }

    @Test
    void onlyTheConsoleUsesMaintainedCountsAndOnlyForAWholeDatabase() throws IOException {
        worker.partitionCounts = Optional.of(List.of(new KeyCounts(new Database(1), 20, 0, 900, true)));

        assertThat(send(port, "GET", "/ui/api/kv?count").text()).isEqualTo("{\"count\":0}");
        assertThat(send(port, "GET", "/ui/api/kv?count&db=all").text()).isEqualTo("{\"count\":40}");
        assertThat(send(port, "GET", "/ui/api/kv?count&db=1").text()).isEqualTo("{\"count\":20}");
        assertThat(send(port, "GET", "/ui/api/kv?count&prefix=k").text()).isEqualTo("{\"count\":5}");
        assertThat(send(fixture.worker(worker), "GET", "/kv?count").text()).isEqualTo("{\"count\":6}");
    }

    @Test
    void theDatabaseTheEmptyKeyAndALongUrlReachTheWorker() throws IOException {
        String json = "Content-Type: application/json";
        assertThat(HttpFixture.putJson(port, "/ui/api/kv/?emptyKey=true&db=2", "{\"value\":1}")
                        .status())
                .isEqualTo(201);
        String padded = "/ui/api/kv/" + "k".repeat(30_000) + "?db=2";

        assertThat(send(port, "PATCH", "/ui/api/kv/?emptyKey=true&db=2&ttl=1h", json)
                        .status())
                .isEqualTo(200);
        assertThat(send(port, "GET", "/ui/api/keys?worker=w1&db=2")
                        .json()
                        .path("keys")
                        .toString())
                .isEqualTo("[\"\"]");
        assertThat(send(port, "GET", "/ui/api/keys?worker=w1").json().path("keys"))
                .hasSize(6);
        assertThat(HttpFixture.sendBody(port, "POST", "/request", padded, "Quorate-Method: GET")
                        .text())
                .contains(":key-not-found");
        assertThat(worker.reads.getLast().key()).isEqualTo(new Database(2).stored(Bytes.utf8("k".repeat(30_000))));
    }

    @Test
    void keysAreCounted() throws IOException {
        assertThat(send(port, "GET", "/ui/api/kv?prefix=k&count=true").text()).isEqualTo("{\"count\":5}");
        assertThat(send(port, "GET", "/ui/api/kv?count").text()).isEqualTo("{\"count\":6}");
        assertThat(send(port, "HEAD", "/ui/api/kv").status()).isEqualTo(200);
    }

    @Test
    void aListingIncludesTheReferenceTimeForTtls() throws IOException {
        String date = send(port, "GET", "/ui/api/kv").header("Date").orElseThrow();
        Instant reported =
                ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant();
        assertThat(reported).isBetween(Instant.now().minusSeconds(60), Instant.now());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "?limit=x",
                "?limit=0",
                "?cursor=x",
                "?values=some",
                "?count=true&limit=1",
                "?worker=w9",
                "?delimiters=%C3%A4",
                "?count&delimiters=:"
            })
    void invalidQueriesAreRejected(String query) throws IOException {
        assertThat(send(port, "GET", "/ui/api/kv" + query).status()).isEqualTo(400);
    }

    @Test
    void aPrefixIsNoLongerThanAKey() throws IOException {
        assertThat(send(port, "GET", "/ui/api/kv?prefix=" + "k".repeat(4_097)).status())
                .isEqualTo(414);
        assertThat(worker.scans).isEmpty();
    }

    @Test
    void keysWithADelimiterAreGrouped() throws IOException {
        Stream.of("k:1", "k:2", "k/x:3")
                .forEach(key -> worker.store(Bytes.utf8(key), Value.json("v"), new Revision(3, 9)));
        JsonNode page = send(port, "GET", "/ui/api/kv?prefix=k&delimiters=:/").json();

        assertThat(page.path("prefixes").toString()).isEqualTo("[{\"prefix\":\"k/\"},{\"prefix\":\"k:\"}]");
        assertThat(page.path("items")).hasSize(5);
    }

    @Test
    void deletingAPrefixNeedsAConfirmationAndAHeaderThatAFormCannotSend() throws IOException {
        String json = "Content-Type: application/json";
        assertThat(send(port, "DELETE", "/ui/api/kv?confirm=yes").status()).isEqualTo(400);
        assertThat(send(port, "DELETE", "/ui/api/kv?prefix=k", json).status()).isEqualTo(400);
        assertThat(worker.records).hasSize(6);

        assertThat(send(port, "DELETE", "/ui/api/kv?prefix=k&confirm=yes", json).text())
                .contains("\"deleted\":5");
        assertThat(worker.records).containsOnlyKeys(Bytes.utf8("other"));
    }

    @Test
    void withoutAWorkerThereIsNoListing() throws IOException {
        controller.workers.clear();
        assertThat(send(port, "GET", "/ui/api/kv").status()).isEqualTo(503);
    }
}
