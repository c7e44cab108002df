package io.quorate.http;

import static io.quorate.http.HttpFixture.putJson;
import static io.quorate.http.HttpFixture.send;
import static io.quorate.http.HttpFixture.sendBody;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Numbering;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbFormat;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Databases and names over HTTP, in a cluster whose sharded database is 16. */
class DatabasesHttpTest {
    private static final Numbering NUMBERING = new Numbering(16);
    private static final String JSON = "Content-Type: application/json";

    /** The stored prefix of database 0. */
    private static final String SPELLING = NUMBERING.database(0).prefix().toString();

    private final HttpFixture fixture = new HttpFixture();
    private final FakeWorkerService worker = new FakeWorkerService("w1");
    private final int port = fixture.worker(worker);

    DatabasesHttpTest() {
        worker.map = new ClusterMap(3, Optional.empty(), 8, 3, 2, Map.of(), Map.of());
        worker.numbering = Optional.of(NUMBERING);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private static Bytes stored(int database, String name) {
        return NUMBERING.database(database).stored(Bytes.utf8(name));
    }

    private void store(int database, String... names) {
        for (String name : names) {
            worker.store(stored(database, name), Value.json("in " + database), new Revision(3, 1));
        }
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    /** Replaces {@code <} with the beginning of the stored prefixes of databases. */
    private static String spelled(String names) {
        return names.replace("<", Database.COMMON_PREFIX.toString());
    }

    private String member(String method, String target, String name, String... headers) throws IOException {
        return send(port, method, target, headers).json().path(name).asString("");
    }

    /** Returns the elements of all pages, each of which has one. */
    private List<JsonNode> paged(String target, String array) throws IOException {
        List<JsonNode> all = new ArrayList<>();
        String cursor = "";
        do {
            JsonNode page = send(port, "GET", target + "&limit=1" + (cursor.isEmpty() ? "" : "&cursor=" + cursor))
                    .json();
            page.required(array).forEach(all::add);
            cursor = page.path("cursor").asString("");
            assertThat(new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8))
                    .doesNotContain(SPELLING);
        } while (!cursor.isEmpty());
        return all;
    }

    private List<String> names(String target) throws IOException {
        return paged(target, "items").stream()
                .map(item -> item.path("key").stringValue())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16, 255})
    void everyOperationOnAKeyStaysInItsDatabaseAndRepliesWithItsName(int database) throws IOException {
        String db = "?db=" + database;

        List<ReceivedResponse> responses = List.of(
                putJson(port, "/kv/k" + db, "{\"value\":\"1\"}"),
                send(port, "POST", "/kv/k" + db + "&add=1"),
                send(port, "PATCH", "/kv/k" + db + "&ttl=1h"),
                sendBody(port, "POST", "/replicate/k" + db, "{\"value\":\"7\"}", JSON),
                send(port, "GET", "/kv/k" + db));
        send(port, "POST", "/sessions" + db + "&key=k");
        send(port, "DELETE", "/kv/k" + db);

        assertThat(responses)
                .extracting(response -> response.json().path("key").asString(""))
                .containsOnly("k");
        assertThat(worker.commands).hasSize(6).allMatch(command -> command.key().equals(stored(database, "k")));
        assertThat(member("GET", "/kv/k" + db, "detail")).isEqualTo("Key 'k' does not exist.");
    }

    @Test
    void anItemOfABatchMayHaveItsOwnDatabase() throws IOException {
        String batch =
                "{\"atomic\":true,\"items\":[{\"op\":\"put\",\"key\":\"a\",\"value\":1},{\"op\":\"put\",\"db\":16,\"key\":\"\",\"value\":2}]}";

        assertThat(sendBody(port, "POST", "/batch?db=all", batch, JSON).text()).contains("Item 0: With db=all");
        assertThat(sendBody(port, "POST", "/batch", batch.replace("16", "256"), JSON)
                        .text())
                .contains("Item 1: db must be");
        assertThat(sendBody(port, "POST", "/batch?db=0", batch, JSON).json().findValuesAsString("key"))
                .containsExactly("a", "");
        assertThat(worker.records).containsOnlyKeys(stored(0, "a"), stored(16, ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "16 | '' | a {a} <1 <1x} <256}a {z}",
                "16 | { | {a} <1 <1x} <256}a {z}",
                "16 | < | <1 <1x} <256}a",
                "16 | <1 | <1 <1x}",
                "1 | '' | a b <16}c",
                "1 | <16} | <16}c",
                "0 | 1 | 1 10",
                "2 | '' | "
            })
    void listingsCountsAndDeletionsStayInOneDatabase(int database, String givenPrefix, @Nullable String selected)
            throws IOException {
        String prefix = spelled(givenPrefix);
        store(16, spelled("a {a} <1 <1x} <256}a {z}").split(" "));
        store(1, "a", "b", spelled("<16}c"));
        IntStream.rangeClosed(0, 10).forEach(number -> store(0, Integer.toString(number)));
        List<String> expected =
                selected == null ? List.of() : List.of(spelled(selected).split(" "));
        List<Bytes> others = new ArrayList<>(worker.records.keySet());
        expected.forEach(name -> others.remove(stored(database, name)));
        String query = "?prefix=" + encoded(prefix) + (database == 16 ? "" : "&db=" + database);

        assertThat(names("/kv" + query)).isEqualTo(expected);
        assertThat(paged("/keys" + query, "keys"))
                .extracting(JsonNode::stringValue)
                .isEqualTo(expected);
        assertThat(member("GET", "/kv" + query + "&count=true", "count")).isEqualTo("" + expected.size());
        send(port, "DELETE", "/kv" + query + "&confirm=yes");
        assertThat(worker.records).containsOnlyKeys(others);
    }

    @ParameterizedTest
    @CsvSource({"'', 2", "%7B, 1"})
    void aCountStaysInItsDatabaseAtALeaderOfThePreviousRelease(String prefix, String count) throws IOException {
        worker.level = FeatureLevel.V0_6;
        store(16, "a", "{a}");
        store(5, "written", "without", "a marker");

        assertThat(member("GET", "/kv?count=true&prefix=" + prefix, "count")).isEqualTo(count);
    }

    @Test
    void aListingOfAllDatabasesSaysWhereEachKeyIs() throws IOException {
        store(16, "a", "~");
        store(0, "", "a");
        store(1, "a");

        assertThat(paged("/kv?db=all", "items"))
                .extracting(item -> item.path("db") + " " + item.path("key").stringValue())
                .containsExactly("16 a", "0 ", "0 a", "1 a", "16 ~");
        assertThat(member("GET", "/kv?db=all&count=true", "count")).isEqualTo("5");
        assertThat(send(port, "GET", "/kv?db=0").text()).doesNotContain("\"db\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /kv/k?db=256",
                "GET /kv/k?db=-1",
                "GET /kv/k?db=",
                "GET /kv/k?db=all",
                "GET /kv/k?emptyKey=true",
                "GET /kv/?db=0",
                "GET /kv?db=all&prefix=a",
                "GET /kv?db=all&delimiters=:",
                "GET /keys?db=all",
                "GET /watch?db=all&prefix=a",
                "GET /map?db=0",
                "GET /kv?db=1&cursor=Ag",
                "DELETE /kv?db=all&confirm=yes",
                "DELETE /kv/?db=0"
            })
    void anInvalidSelectionIsRejected(String request) throws IOException {
        store(0, "k", "");

        assertThat(send(port, request.split(" ", 2)[0], request.split(" ", 2)[1])
                        .status())
                .isEqualTo(400);
        assertThat(worker.commands).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /kv/",
                "DELETE /kv/",
                "GET /collections/",
                "GET /kv?prefix=",
                "GET /kv?db=16&count=true&prefix=",
                "DELETE /kv?confirm=yes&prefix=",
                "GET /keys?prefix=",
                "GET /watch?prefix=",
                "GET /map?key=",
                "POST /sessions?key="
            })
    void theStoredSpellingIsRejectedWithTheNewOne(String request) throws IOException {
        store(0, "user:42");

        assertThat(member(request.split(" ", 2)[0], request.split(" ", 2)[1] + encoded(SPELLING + "user:42"), "detail"))
                .isEqualTo(
                        "A name in the sharded database cannot begin with " + SPELLING + "; use 'user:42' with db=0.");
        assertThat(worker.commands).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".quorate-functions", ".quorate-search-indexes"})
    void theEmptyKeyAndTheNamesOfInternalRecordsAreOrdinary(String name) throws IOException {
        for (int database : new int[] {0, 16}) {
            String target = "/kv/" + name + "?emptyKey=" + name.isEmpty() + "&db=" + database;
            assertThat(putJson(port, target, "{\"value\":\"v\"}").status()).isEqualTo(201);

            assertThat(send(port, "GET", target).json().path("key").stringValue())
                    .isEqualTo(name);
            assertThat(names("/kv?delimiters=q&db=" + database)).isEqualTo(name.isEmpty() ? List.of("") : List.of());
            assertThat(names("/kv?db=" + database)).containsExactly(name);
        }
        assertThat(send(port, "GET", "/functions").status()).isEqualTo(404);
        assertThat(send(port, "GET", "/indexes/definitions?db=all").text()).isEqualTo("{\"databases\":[]}");
    }

    @Test
    void whatIsMissingHereButExistsInDatabase0GetsAHint() throws IOException {
        store(0, "user:42");
        String ofKey = "Key 'user:42' does not exist in database 16, but it does in database 0. Add db=0.";
        String ofPrefix = "No key in database 16 has the prefix 'user:', but some in database 0 do. Add db=0.";

        assertThat(member("GET", "/kv/user:42", "detail", "User-Agent: quorate-java"))
                .isEqualTo(ofKey);
        assertThat(member("GET", "/collections/user:42", "detail")).isEqualTo(ofKey);
        assertThat(member("PATCH", "/kv/user:42?ttl=1s", "detail")).isEqualTo(ofKey);
        assertThat(sendBody(port, "POST", "/batch", "{\"items\":[{\"op\":\"get\",\"key\":\"user:42\"}]}", JSON)
                        .text())
                .contains(ofKey);
        assertThat(member("GET", "/kv?prefix=user:", "hint")).isEqualTo(ofPrefix);
        assertThat(member("GET", "/kv?prefix=user:&count=true", "hint")).isEqualTo(ofPrefix);
        assertThat(member("DELETE", "/kv?prefix=user:&confirm=yes", "hint")).isEqualTo(ofPrefix);
        assertThat(member("GET", "/kv", "hint")).startsWith("Database 16 has no keys");
        assertThat(worker.records).hasSize(1);
    }

    @Test
    void thereIsNoHintForAChosenDatabaseOrOnRequest() throws IOException {
        store(0, "user:42", "both");
        store(16, "both");

        assertThat(member("GET", "/kv/user:42?db=16", "detail")).isEqualTo("Key 'user:42' does not exist.");
        assertThat(member("GET", "/kv/user:42", "detail", "Prefer: wait=1, no-hint"))
                .doesNotContain("database");
        assertThat(worker.reads).hasSize(2);
        assertThat(member("GET", "/kv/nowhere", "detail")).doesNotContain("database");
        for (String query : List.of("prefix=user:&db=16", "prefix=nowhere", "prefix=both", "prefix=user:&cursor=AXg")) {
            assertThat(send(port, "GET", "/kv?" + query).text())
                    .contains("items")
                    .doesNotContain("hint");
        }
    }

    @Test
    void aWorkerThatDoesNotKnowTheNumbersServesOnlyRequestsWithoutOne() throws IOException {
        store(16, "k");
        worker.numbering = Optional.empty();

        assertThat(send(port, "GET", "/kv/k").status()).isEqualTo(200);
        for (String target : List.of("/kv/k?db=0", "/kv?db=all", "/watch?db=all", "/indexes", "/map?key=k&db=0")) {
            assertThat(member("GET", target, "type")).endsWith(":not-ready");
        }
        assertThat(send(port, "GET", "/map").text()).contains("partitions").doesNotContain("atabase");
    }

    @Test
    void theMapHasThePartitionOfEachDatabase() throws IOException {
        JsonNode map = send(port, "GET", "/map").json();

        assertThat(map.path("shardedDatabase").intValue()).isEqualTo(16);
        assertThat(map.path("databasePartitions").valueStream().map(JsonNode::intValue))
                .containsExactlyElementsOf(IntStream.range(0, 256)
                        .mapToObj(number ->
                                number == 16 ? -1 : worker.map.partitioning().of(stored(number, "k")))
                        .toList());
    }

    @Test
    void theLibrariesAreReplacedOnlyConditionallyAndByAnIntactPayload() throws IOException {
        Bytes payload = Payload.seal(RdbFormat.REDIS_7_0, _ -> {});
        String dump = new String(payload.toArray(), StandardCharsets.ISO_8859_1);

        assertThat(sendBody(port, "PUT", "/functions", dump).status()).isEqualTo(400);
        assertThat(sendBody(port, "PUT", "/functions", dump + "x", "If-None-Match: *")
                        .status())
                .isEqualTo(400);
        assertThat(sendBody(port, "PUT", "/functions", dump, "If-None-Match: *").status())
                .isEqualTo(201);
        assertThat(sendBody(port, "PUT", "/functions", dump, "If-None-Match: *").status())
                .isEqualTo(412);
        ReceivedResponse read = send(port, "GET", "/functions");

        assertThat(read.body()).isEqualTo(payload.toArray());
        assertThat(sendBody(
                                port,
                                "PUT",
                                "/functions",
                                dump,
                                "If-Match: " + read.header("ETag").orElseThrow())
                        .status())
                .isEqualTo(200);
        assertThat(worker.records).containsOnlyKeys(InternalRecord.FUNCTIONS.in(Database.SHARDED));
    }

    @Test
    void theDefinitionsOfIndexesAreListedByNumber() throws IOException {
        for (int database : new int[] {0, 3}) {
            worker.store(
                    InternalRecord.INDEXES.in(NUMBERING.database(database)), Value.json("abc"), new Revision(3, 1));
        }

        assertThat(send(port, "GET", "/indexes/definitions?db=0").text())
                .isEqualTo("{\"databases\":[{\"db\":0,\"catalogBase64\":\"YWJj\"}]}");
        assertThat(send(port, "GET", "/indexes/definitions?db=all").json().findValuesAsString("db"))
                .containsExactly("0", "3");
        assertThat(send(port, "GET", "/indexes/definitions").text()).isEqualTo("{\"databases\":[]}");
    }

    private ReceivedResponse inBody(String method, String body) throws IOException {
        return sendBody(port, "POST", "/request", body, "Quorate-Method: " + method);
    }

    @Test
    void theLongestKeyAndItsCursorTravelInABody() throws IOException {
        int length = Limits.MAX_KEY_BYTES;
        String longest = "%2F".repeat(length - 1);
        store(0, "/".repeat(length - 1) + "b");

        assertThat(inBody("PUT", "/kv/" + longest + "a?db=0\nfirst\nsecond").status())
                .isEqualTo(201);
        assertThat(inBody("GET", "/kv/" + longest + "a?db=0").text()).isEqualTo("first\nsecond");
        assertThat(inBody("GET", "/kv?db=0&cursor=" + member("GET", "/kv?db=0&limit=1", "cursor"))
                        .json()
                        .findValuesAsString("key"))
                .singleElement()
                .asString()
                .endsWith("/b");
        assertThat(inBody("GET", "/kv/" + "k".repeat(Limits.MAX_KEY_BYTES + 1)).text())
                .contains(":key-too-large", "limit is " + Limits.MAX_KEY_BYTES);
        assertThat(inBody("PUT", "/kv/k\n" + "v".repeat(4_097)).status()).isEqualTo(413);
        assertThat(member("GET", "/kv/" + "k".repeat(21_000), "detail")).contains("POST /request");
    }

    @ParameterizedTest
    @CsvSource({"POST,/pull", "GET,/metrics", "GET,/stats", "POST,/request", "GET,''", "HEAD,/kv/k", "'',/kv/k"})
    void aBodyCanCarryOnlyARequestForKeys(String method, String target) throws IOException {
        assertThat(inBody(method, target + "\n/kv/k").status()).isEqualTo(400);
    }
}
