package io.quorate.http;

import static io.quorate.http.HttpFixture.send;
import static io.quorate.http.HttpFixture.sendBody;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.PartitionView;
import io.quorate.core.port.ControllerService.ReplicaView;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.platform.threads.Waiting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests the API of the web UI. */
class UiHttpTest {
    private static final String JSON = "Content-Type: application/json";

    private final HttpFixture fixture = new HttpFixture();
    private final FakeControllerService controller = new FakeControllerService();
    private final FakeWorkerService first = new FakeWorkerService("w1");
    private final FakeWorkerService second = new FakeWorkerService("w2");
    private final int port = fixture.controller(controller);

    @BeforeEach
    void twoWorkers() {
        for (FakeWorkerService worker : List.of(first, second)) {
            controller.workers.add(ClusterSamples.worker(
                    worker.id, "http://127.0.0.1:" + fixture.worker(worker), WorkerView.Status.UP));
        }
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private void lose(int position, WorkerView.Status status) {
        controller.workers.set(position, ClusterSamples.worker("w" + (position + 1), "http://127.0.0.1:1", status));
    }

    @Test
    void aWriteGoesToTheWorkerThatIsNamed() throws IOException {
        ReceivedResponse written = sendBody(port, "PUT", "/ui/api/kv/a%2Fb%20c?worker=w2", "{\"value\":\"v\"}", JSON);
        assertThat(written.status()).isEqualTo(201);
        assertThat(written.json().path("key").stringValue()).isEqualTo("a/b c");
        assertThat(written.header("Quorate-Asked")).contains("w2");
        assertThat(written.header("Quorate-Outcome")).contains("applied");
        assertThat(second.commands).containsExactly(new Command.Put(Bytes.utf8("a/b c"), Value.json("v")));
        assertThat(first.commands).isEmpty();
    }

    @Test
    void aReadIdentifiesTheWorker() throws IOException {
        second.store(Bytes.utf8("k"), Value.json("v"), new Revision(3, 7));
        second.role = "follower";
        ReceivedResponse read = send(port, "GET", "/ui/api/kv/k?worker=w2&consistency=local");
        assertThat(read.text()).isEqualTo("{\"key\":\"k\",\"value\":\"v\",\"revision\":\"3-7\"}");
        assertThat(read.headers())
                .containsEntry("quorate-asked", "w2")
                .containsEntry("quorate-served-by", "w2")
                .containsEntry("quorate-role", "follower")
                .containsEntry("quorate-consistency", "local")
                .containsEntry("etag", "\"3-7\"");
    }

    @Test
    void binaryValuesAreReturnedAsJson() throws IOException {
        first.store(Bytes.utf8("k"), Value.raw(Bytes.utf8("<script>"), "text/html"), new Revision(3, 7));
        ReceivedResponse read = send(port, "GET", "/ui/api/kv/k?worker=w1");
        assertThat(read.header("Content-Type")).contains("application/json");
        assertThat(read.json().path("value").stringValue()).isEqualTo("<script>");
        assertThat(read.header("Quorate-Content-Type")).contains("text/html");
    }

    @Test
    void aDeleteIsForwarded() throws IOException {
        first.store(Bytes.utf8("k"), Value.json("v"), new Revision(3, 7));
        ReceivedResponse deleted = send(port, "DELETE", "/ui/api/kv/k?worker=w1", JSON);
        assertThat(deleted.status()).isEqualTo(204);
        assertThat(deleted.header("Quorate-Existed")).contains("true");
        assertThat(first.records).isEmpty();
    }

    @Test
    void aChangeOfTheTtlIsForwardedButNoMergePatch() throws IOException {
        first.store(Bytes.utf8("k"), Value.json("v"), new Revision(3, 7));
        send(port, "PATCH", "/ui/api/kv/k?worker=w1&ttl=90m", JSON);
        assertThat(first.commands)
                .containsExactly(new Command.Retime(Bytes.utf8("k"), new Lifetime.For(5_400_000), Condition.ALWAYS));
        assertThat(send(port, "PATCH", "/ui/api/kv/k?worker=w1&ttl=1s").status())
                .isEqualTo(400);
        assertThat(sendBody(port, "PATCH", "/ui/api/kv/k?worker=w1", "{}", "Content-Type: application/merge-patch+json")
                        .status())
                .isEqualTo(400);
        assertThat(first.commands).hasSize(1);
    }

    @Test
    void aWriteCarriesItsConditionTtlAndContentType() throws IOException {
        first.store(Bytes.utf8("k"), Value.json("v"), new Revision(3, 7));
        sendBody(
                port,
                "PUT",
                "/ui/api/kv/k?worker=w1&raw=true&ttl=5s",
                "<b>",
                "Content-Type: text/html",
                "If-Match: \"3-7\"");

        assertThat((Command.Put) first.commands.getFirst())
                .returns(Value.raw(Bytes.utf8("<b>"), "text/html"), Command.Put::value)
                .satisfies(put -> assertThat(put.toString()).contains("3-7", "5000"));
    }

    @Test
    void aWorkersErrorIsForwarded() throws IOException {
        first.nextWrite = Optional.of(new Outcome.NotApplied(Problem.NO_QUORUM, "1 of 3 replicas is there"));
        ReceivedResponse refused = sendBody(port, "PUT", "/ui/api/kv/k?worker=w1", "{\"value\":\"v\"}", JSON);
        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.header("Retry-After")).isPresent();
        assertThat(refused.json().path("detail").stringValue()).isEqualTo("1 of 3 replicas is there");
        first.nextRead = Optional.of(new ReadOutcome.NotServed(Problem.MISDIRECTED, "w2 and w3 keep it"));
        assertThat(send(port, "GET", "/ui/api/kv/k?worker=w1&consistency=local").status())
                .isEqualTo(421);
        assertThat(sendBody(port, "PUT", "/ui/api/kv/k?worker=w1", "{\"other\":1}", JSON)
                        .status())
                .isEqualTo(400);
    }

    @Test
    void withoutANamedWorkerAnyReachableOneIsUsed() throws IOException {
        lose(0, WorkerView.Status.UP);
        ReceivedResponse written = sendBody(port, "PUT", "/ui/api/kv/k", "{\"value\":\"v\"}", JSON);
        assertThat(written.status()).isEqualTo(201);
        assertThat(written.header("Quorate-Asked")).contains("w2");
        lose(1, WorkerView.Status.DOWN);
        controller.workers.removeFirst();
        assertThat(send(port, "GET", "/ui/api/kv/k").status()).isEqualTo(503);
    }

    @Test
    void anUnreachableWorkerIsNamedAndNothingIsWritten() throws IOException {
        lose(0, WorkerView.Status.DOWN);
        ReceivedResponse refused = sendBody(port, "PUT", "/ui/api/kv/k?worker=w1", "{\"value\":\"v\"}", JSON);
        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.json().path("outcome").stringValue()).isEqualTo("not_applied");
        assertThat(refused.json().path("detail").stringValue()).contains("w1", "Choose another worker");
        ReceivedResponse unknown = send(port, "GET", "/ui/api/kv/k?worker=http://evil.example");
        assertThat(unknown.status()).isEqualTo(400);
    }

    @Test
    void aWriteWithoutAResponseHasAnUnknownOutcome() throws IOException {
        HttpSettingsBuilder impatient = HttpFixture.settings().withRequestTimeoutMillis(300);
        FakeControllerService other = new FakeControllerService();
        FakeWorkerService mute = new FakeWorkerService("w1");
        mute.held = Optional.of(ignored -> {});
        other.workers.add(
                ClusterSamples.worker("w1", "http://127.0.0.1:" + fixture.worker(mute), WorkerView.Status.UP));
        other.workers.add(controller.workers.get(1));
        int otherPort = fixture.controller(other, impatient);
        ReceivedResponse lost = sendBody(otherPort, "PUT", "/ui/api/kv/k", "{\"value\":\"v\"}", JSON);
        assertThat(lost.status()).isEqualTo(504);
        assertThat(lost.json().path("outcome").stringValue()).isEqualTo("unknown");
        assertThat(second.commands).isEmpty();
    }

    @Test
    void changesRequireJsonAndTheSameOrigin() throws IOException {
        String body = "{\"value\":\"v\"}";
        assertThat(sendBody(port, "PUT", "/ui/api/kv/k", body).status()).isEqualTo(400);
        assertThat(sendBody(port, "PUT", "/ui/api/kv/k", body, "Content-Type: text/plain")
                        .status())
                .isEqualTo(400);
        assertThat(sendBody(port, "PUT", "/ui/api/kv/k", body, JSON, "Origin: http://evil.example")
                        .status())
                .isEqualTo(400);
        assertThat(send(port, "DELETE", "/ui/api/kv/k").status()).isEqualTo(400);
        assertThat(send(port, "POST", "/ui/api/kv/k").status()).isEqualTo(405);
        assertThat(first.commands).isEmpty();
        assertThat(sendBody(port, "PUT", "/ui/api/kv/k", body, JSON, "Origin: http://localhost")
                        .status())
                .isEqualTo(201);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/ui/api/kv/",
                "/ui/api/kv/%",
                "/ui/api/kv/k?w=1",
                "/ui/api/kv/k?consistency=x",
                "/ui/api/keys",
                "/ui/api/keys?worker=w1&limit=x"
            })
    void invalidRequestsAreRejected(String target) throws IOException {
        assertThat(send(port, "GET", target).status()).isEqualTo(400);
    }

    @Test
    void theKeysOfTheNamedWorkerArePaged() throws IOException {
        for (int i = 0; i < 40; i++) {
            Bytes key = i == 7 ? Bytes.wrap(new byte[] {-1}) : Bytes.utf8("k" + i);
            (i < 30 ? second : first).store(key, Value.json("v"), new Revision(1, i));
        }
        List<String> seen = new ArrayList<>();
        String cursor = "";
        do {
            JsonNode page =
                    send(port, "GET", "/ui/api/keys?worker=w2&limit=7" + cursor).json();
            page.path("keys").forEach(key -> seen.add(key.toString()));
            cursor = page.has("cursor") ? "&cursor=" + page.path("cursor").stringValue() : "";
        } while (!cursor.isEmpty());

        assertThat(seen).hasSize(30).doesNotHaveDuplicates().contains("\"k0\"", "\"k29\"", "{\"keyBase64\":\"/w==\"}");
        assertThat(send(port, "GET", "/ui/api/keys?worker=w2&prefix=k1")
                        .json()
                        .path("count")
                        .intValue())
                .isEqualTo(11);
        lose(1, WorkerView.Status.UP);
        assertThat(send(port, "GET", "/ui/api/keys?worker=w2").status()).isEqualTo(503);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/ui/api/kv/k HTTP/1.1", "/ui/api/kv/k\r"})
    void aTargetInABodyCannotEndTheForwardedRequestLine(String target) throws IOException {
        assertThat(sendBody(port, "POST", "/request", target, "Quorate-Method: GET")
                        .text())
                .contains(":bad-request", "a space or a control character");
        assertThat(first.reads).isEmpty();
    }

    @Test
    void theClusterDocumentKeepsItsEtagWhileNothingVisibleChanges() throws IOException {
        ReceivedResponse document = send(port, "GET", "/ui/api/cluster");
        assertThat(document.json().path("summary").path("workersUp").intValue()).isEqualTo(2);
        String tag = "If-None-Match: " + document.header("ETag").orElseThrow();
        lose(0, WorkerView.Status.UP);
        controller.workers.set(
                0,
                ClusterSamples.worker(
                        "w1",
                        document.json().path("workers").get(0).path("address").stringValue(),
                        WorkerView.Status.UP));
        assertThat(send(port, "GET", "/ui/api/cluster", tag).status()).isEqualTo(304);
        lose(0, WorkerView.Status.SUSPECTED);
        Waiting.until(() -> send(port, "GET", "/ui/api/cluster", tag).status() == 200);
    }

    @Test
    void partitionsAreCompactRowsThatNameWorkersByPosition() throws IOException {
        PartitionView partition = new PartitionView(
                3,
                5,
                Optional.of("w2"),
                true,
                "moving",
                "w1 replaces w9",
                List.of(new ReplicaView("w2", 9, 0, true, -1), new ReplicaView("w9", 1, -1, false, -1)),
                List.of(new ReplicaView("w1", 0, 12, true, 40)));
        controller.view = new ClusterView(List.of(partition), 3, 2, 1, 0, 1, 8);
        assertThat(send(port, "GET", "/ui/api/cluster")
                        .json()
                        .path("partitions")
                        .toString())
                .isEqualTo("[[3,5,1,1,\"moving\",\"w1 replaces w9\",[[1,0,0,1,-1],[-1,0,-1,0,-1],[0,1,12,1,40]]]]");
    }
}
