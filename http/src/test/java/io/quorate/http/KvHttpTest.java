package io.quorate.http;

import static io.quorate.http.HttpFixture.putJson;
import static io.quorate.http.HttpFixture.send;
import static io.quorate.http.HttpFixture.sendBody;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.Limits;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code /kv/{key}} over real connections. */
class KvHttpTest {
    private final HttpFixture fixture = new HttpFixture();
    private final FakeWorkerService worker = new FakeWorkerService("w1");
    private final int port = fixture.worker(worker);

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void aNewKeyIsCreatedAndAnExistingOneReplaced() throws IOException {
        ReceivedResponse created = putJson(port, "/kv/mykey", "{\"value\":\"hello\"}");
        assertThat(created.status()).isEqualTo(201);
        assertThat(created.text())
                .isEqualTo("{\"key\":\"mykey\",\"revision\":\"3-41\",\"acks\":2,\"replicas\":3,\"quorum\":2}");
        assertThat(created.header("ETag")).contains("\"3-41\"");
        assertThat(created.header("Quorate-Revision")).contains("3-41");
        assertThat(created.header("Quorate-Outcome")).contains("applied");
        assertThat(putJson(port, "/kv/mykey", "{\"value\":\"again\"}").status()).isEqualTo(200);
        assertThat(worker.commands.getFirst()).isEqualTo(new Command.Put(Bytes.utf8("mykey"), Value.json("hello")));
    }

    @Test
    void aReadReturnsTheValueRevisionAndServingReplica() throws IOException {
        putJson(port, "/kv/mykey", "{\"value\":\"hello\"}");
        ReceivedResponse read = send(port, "GET", "/kv/mykey?consistency=local");
        assertThat(read.status()).isEqualTo(200);
        assertThat(read.text()).isEqualTo("{\"key\":\"mykey\",\"value\":\"hello\",\"revision\":\"3-41\"}");
        assertThat(read.headers())
                .containsEntry("content-type", "application/json")
                .containsEntry("etag", "\"3-41\"")
                .containsEntry("quorate-revision", "3-41")
                .containsEntry("quorate-served-by", "w1")
                .containsEntry("quorate-role", "leader")
                .containsEntry("quorate-consistency", "local")
                .containsEntry("quorate-applied", "3-41")
                .containsEntry("vary", "accept")
                .containsEntry("cache-control", "no-store")
                .doesNotContainKey("access-control-allow-origin");
    }

    @Test
    void readsAreLinearizableByDefault() throws IOException {
        assertThat(send(port, "GET", "/kv/none").header("Quorate-Consistency")).contains("linearizable");
        assertThat(send(port, "GET", "/kv/none?consistency=linearizable").status())
                .isEqualTo(404);
        ReceivedResponse bounded = send(port, "GET", "/kv/none?consistency=strong");
        assertThat(bounded.status()).isEqualTo(400);
        assertThat(bounded.json().path("detail").stringValue()).contains("linearizable, bounded, local");
    }

    @Test
    void aMissingKeyReturnsKeyNotFound() throws IOException {
        ReceivedResponse missing = send(port, "GET", "/kv/none");
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.header("Content-Type")).contains("application/problem+json");
        assertThat(missing.text())
                .isEqualTo("{\"type\":\"urn:quorate:problem:key-not-found\",\"title\":\"Key not found\",\"status\":404,"
                        + "\"detail\":\"Key 'none' does not exist.\",\"outcome\":\"not_applied\",\"retryable\":false}");
    }

    @Test
    void headMatchesGetWithoutTheBody() throws IOException {
        putJson(port, "/kv/k", "{\"value\":\"hello\"}");
        ReceivedResponse get = send(port, "GET", "/kv/k");
        ReceivedResponse head = send(port, "HEAD", "/kv/k");
        assertThat(head.status()).isEqualTo(200);
        Map<String, String> expected = new HashMap<>(get.headers());
        expected.put("date", head.header("Date").orElseThrow());
        assertThat(head.headers()).isEqualTo(expected);
        assertThat(send(port, "HEAD", "/kv/none").status()).isEqualTo(404);
    }

    @Test
    void deleteReportsWhetherTheKeyExisted() throws IOException {
        putJson(port, "/kv/k", "{\"value\":\"1\"}");
        assertThat(send(port, "DELETE", "/kv/k").headers())
                .containsEntry("quorate-existed", "true")
                .containsEntry("quorate-outcome", "applied");
        ReceivedResponse again = send(port, "DELETE", "/kv/k");
        assertThat(again.status()).isEqualTo(204);
        assertThat(again.header("Quorate-Existed")).contains("false");
        assertThat(send(port, "GET", "/kv/k").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({
        "/kv/a/b, a/b",
        "/kv/a%2Fb, a/b",
        "/kv/a%2fb, a/b",
        "/kv/a+b, a+b",
        "/kv/a%20b, 'a b'",
        "/kv/a%252Fb, a%2Fb",
        "/kv/../x, ../x",
        "/kv//x//, /x//",
        "/kv/., .",
        "/kv/%3F%23, ?#",
        "/kv/%D0%BA%D0%BB%D1%8E%D1%87, ключ",
        "/kv/a;b=c&d, a;b=c&d",
        "http://localhost/kv/abs, abs",
    })
    void theKeyIsTheRawPathDecodedOnce(String target, String key) throws IOException {
        assertThat(putJson(port, target, "{\"value\":\"v\"}").status()).isEqualTo(201);
        assertThat(worker.records.firstKey()).isEqualTo(Bytes.utf8(key));
        assertThat(send(port, "GET", target).json().path("key").stringValue()).isEqualTo(key);
    }

    @Test
    void unencodedBytesAreAcceptedVerbatim() throws IOException {
        String utf8 = new String("ключ".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        assertThat(putJson(port, "/kv/" + utf8, "{\"value\":\"v\"}").status()).isEqualTo(201);
        assertThat(worker.records.firstKey()).isEqualTo(Bytes.utf8("ключ"));
    }

    @Test
    void aBinaryKeyIsReturnedInBase64() throws IOException {
        ReceivedResponse put = putJson(port, "/kv/%00%ff", "{\"value\":\"v\"}");
        assertThat(put.json().path("keyBase64").stringValue()).isEqualTo("AP8=");
        assertThat(worker.records.firstKey()).isEqualTo(Bytes.wrap(new byte[] {0, -1}));
        assertThat(send(port, "GET", "/kv/%00%ff").json().path("keyBase64").stringValue())
                .isEqualTo("AP8=");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/kv/%", "/kv/%4", "/kv/%zz", "/kv/a%", "/kv/%+1", "/kv/", "/kv/?x", "/kv/a#b", "/kv/a\u007f"})
    void anEmptyOrMalformedKeyIsRejected(String target) throws IOException {
        assertThat(send(port, "GET", target).status()).isEqualTo(400);
        assertThat(putJson(port, target, "{\"value\":\"v\"}").status()).isEqualTo(400);
        assertThat(worker.commands).isEmpty();
    }

    @Test
    void theKeySizeLimitIsExact() throws IOException {
        assertThat(putJson(port, "/kv/" + "%41".repeat(4_096), "{\"value\":\"v\"}")
                        .status())
                .isEqualTo(201);
        String longest = "/kv/" + "%41".repeat(Limits.MAX_KEY_BYTES);
        assertThat(HttpFixture.sendBody(port, "POST", "/request", longest + "\nv", "Quorate-Method: PUT")
                        .status())
                .isBetween(200, 201);
        ReceivedResponse longer =
                HttpFixture.sendBody(port, "POST", "/request", longest + "A\nv", "Quorate-Method: PUT");
        assertThat(longer.status()).isEqualTo(414);
        assertThat(longer.json().path("type").stringValue()).isEqualTo("urn:quorate:problem:key-too-large");
        assertThat(longer.json().path("detail").stringValue()).contains("" + Limits.MAX_KEY_BYTES);
        assertThat(send(port, "GET", "/kv/" + "A".repeat(30_000)).status()).isEqualTo(414);
    }

    @ParameterizedTest
    @EnumSource(Problem.class)
    void aWriteThatWasNotAppliedReturnsItsProblemStatus(Problem problem) throws IOException {
        worker.nextWrite = Optional.of(new Outcome.NotApplied(problem, "because"));
        ReceivedResponse refused = putJson(port, "/kv/k", "{\"value\":\"v\"}");
        assertThat(refused.status()).isEqualTo(problem.httpStatus());
        assertThat(refused.json().path("type").stringValue()).isEqualTo("urn:quorate:problem:" + problem.type());
        assertThat(refused.json().path("detail").stringValue()).isEqualTo("because");
        assertThat(refused.json().path("outcome").stringValue()).isEqualTo("not_applied");
        assertThat(refused.json().path("retryable").booleanValue()).isEqualTo(problem.retryable());
        assertThat(refused.header("Quorate-Outcome")).contains("not_applied");
        assertThat(refused.header("Retry-After").isPresent()).isEqualTo(problem.httpStatus() == 503);
        assertThat(send(port, "DELETE", "/kv/k").status()).isEqualTo(problem.httpStatus());
    }

    @Test
    void anUnknownOutcomeIsNeverReportedAsAFailure() throws IOException {
        worker.nextWrite = Optional.of(new Outcome.Unknown("2 s passed"));
        ReceivedResponse unknown = putJson(port, "/kv/k", "{\"value\":\"v\"}");
        assertThat(unknown.status()).isEqualTo(504);
        assertThat(unknown.json().path("outcome").stringValue()).isEqualTo("unknown");
        assertThat(unknown.header("Quorate-Outcome")).contains("unknown");
    }

    @Test
    void aFailedConditionReturnsTheCurrentRevision() throws IOException {
        worker.nextWrite = Optional.of(new Outcome.ConditionFailed(new Revision(2, 9)));
        ReceivedResponse failed = putJson(port, "/kv/k", "{\"value\":\"v\"}");
        assertThat(failed.status()).isEqualTo(412);
        assertThat(failed.header("ETag")).contains("\"2-9\"");
        worker.nextWrite = Optional.of(new Outcome.ConditionFailed(Revision.NONE));
        assertThat(putJson(port, "/kv/k", "{\"value\":\"v\"}").header("ETag")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Problem.class)
    void aFailedReadReturnsItsProblemStatus(Problem problem) throws IOException {
        worker.nextRead = Optional.of(new ReadOutcome.NotServed(problem, "ask w2 at http://127.0.0.1:8002"));
        ReceivedResponse refused = send(port, "GET", "/kv/k?consistency=local");
        assertThat(refused.status()).isEqualTo(problem.httpStatus());
        assertThat(refused.json().path("detail").stringValue()).contains("http://127.0.0.1:8002");
    }

    @Test
    void ifNoneMatchOmitsTheBody() throws IOException {
        putJson(port, "/kv/k", "{\"value\":\"v\"}");
        for (String tags : new String[] {"\"3-41\"", "*", "W/\"3-41\"", "\"1-1\", \"3-41\""}) {
            ReceivedResponse unchanged = send(port, "GET", "/kv/k", "If-None-Match: " + tags);
            assertThat(unchanged.status()).isEqualTo(304);
            assertThat(unchanged.header("ETag")).contains("\"3-41\"");
            assertThat(unchanged.body()).isEmpty();
        }
        assertThat(send(port, "GET", "/kv/k", "If-None-Match: \"3-40\"").status())
                .isEqualTo(200);
        assertThat(send(port, "GET", "/kv/none", "If-None-Match: *").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "If-Match: 3-41",
                "If-Match: ",
                "If-None-Match: \"3-41\", 3-42",
                "Idempotency-Key: ",
                "Quorate-TTL: soon",
                "Content-Range: bytes 0-1/2",
                "Content-Encoding: gzip",
            })
    void anUnsupportedConditionIsRejectedRatherThanIgnored(String header) throws IOException {
        ReceivedResponse refused =
                sendBody(port, "PUT", "/kv/k", "{\"value\":\"v\"}", "Content-Type: application/json", header);
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.json().path("detail").stringValue()).contains(header.split(":", 2)[0]);
        assertThat(worker.commands).isEmpty();
    }

    /** These headers are about dates and ranges, and keys have neither. */
    @Test
    void inapplicableHeadersAreIgnoredAsHttpSpecifies() throws IOException {
        String[] ignored = {
            "If-Unmodified-Since: Sun, 06 Nov 1994 08:49:37 GMT",
            "If-Modified-Since: Sun, 06 Nov 2094 08:49:37 GMT",
            "If-Range: \"1-1\"",
            "Range: bytes=0-1"
        };
        assertThat(sendBody(port, "PUT", "/kv/k", "v", ignored).status()).isEqualTo(201);
        assertThat(send(port, "GET", "/kv/k", ignored).text()).isEqualTo("v");
        assertThat(send(port, "DELETE", "/kv/k", "If-Unmodified-Since: now", "Content-Range: bytes 0-1/2")
                        .status())
                .isEqualTo(204);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ttl=0", "ttl=5x", "explain=maybe", "consistency=local", "raw=maybe", "raw&raw", "a=%"})
    void anUnknownParameterIsRejected(String query) throws IOException {
        ReceivedResponse refused = putJson(port, "/kv/k?" + query, "{\"value\":\"v\"}");
        assertThat(refused.status()).isEqualTo(400);
        assertThat(send(port, "DELETE", "/kv/k?" + query).status()).isEqualTo(400);
        assertThat(worker.commands).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"OPTIONS", "TRACE", "BREW"})
    void otherMethodsAreNotAllowed(String method) throws IOException {
        ReceivedResponse refused = send(port, method, "/kv/k");
        assertThat(refused.status()).isEqualTo(405);
        assertThat(refused.header("Allow")).contains("GET, HEAD, PUT, POST, PATCH, DELETE");
    }

    @Test
    void anInternalErrorDoesNotExposeTheStackTrace() throws IOException {
        worker.nextFailure = Optional.of(new IllegalStateException("secret"));
        ReceivedResponse failed = putJson(port, "/kv/k", "{\"value\":\"v\"}");
        assertThat(failed.status()).isEqualTo(500);
        assertThat(failed.json().path("outcome").stringValue()).isEqualTo("unknown");
        assertThat(failed.text()).doesNotContain("secret", "Exception", "at io.");
        worker.nextFailure = Optional.empty();
        assertThat(putJson(port, "/kv/k", "{\"value\":\"v\"}").status()).isEqualTo(201);
    }

    @Test
    void responsesAreMeteredByRouteAndNeverByKey() throws IOException {
        putJson(port, "/kv/secret", "{\"value\":\"v\"}");
        send(port, "GET", "/kv/secret");
        send(port, "BREW", "/kv/secret");
        assertThat(fixture.metered).containsExactly("PUT /kv 201", "GET /kv 200", "other /kv 405");
    }

    @Test
    void servedByIsTheServingReplicaNotTheGateway() throws IOException {
        worker.nextRead = Optional.of(new ReadOutcome.Missing(
                new ReadOutcome.Served("w3", "follower", Consistency.LOCAL, new Revision(1, 2))));
        assertThat(send(port, "GET", "/kv/k").headers())
                .containsEntry("quorate-served-by", "w3")
                .containsEntry("quorate-role", "follower");
    }
}
