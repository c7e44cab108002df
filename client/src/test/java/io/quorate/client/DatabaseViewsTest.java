package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.client.ScriptedWorker.Received;
import io.quorate.client.http.WorkerReplies;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client's databases, against scripted workers. Database 0 is in partition 1, which w2 leads. */
@Timeout(60)
class DatabaseViewsTest {
    private static final String HEARTBEAT = "{\"event\":\"heartbeat\",\"position\":\"p\"}\n";

    /** Its partition is 0. */
    private static final String KEY = "k2";

    private final ScriptedWorker w1 = new ScriptedWorker();
    private final ScriptedWorker w2 = new ScriptedWorker();
    private final QuorateClient client = QuorateClient.connect(w1.address());

    DatabaseViewsTest() {
        w1.serveMap("""
                {"version":1,"cluster":"c","partitions":2,"partitioner":"crc16","shardedDatabase":1,"databasePartitions":[1,-1],
                 "routes":{"0":{"partition":0,"leader":{"worker":"w1"}},"1":{"partition":1,"leader":{"worker":"w2"}}},
                 "workers":{"w1":{"http":"%s"},"w2":{"http":"%s"}}}""".formatted(w1.address(), w2.address()));
    }

    @AfterEach
    void close() {
        client.close();
        w1.close();
        w2.close();
    }

    private static ScriptedWorker.Step badRequest(String detail) {
        String body = WorkerReplies.problemBody(Problem.BAD_REQUEST, "not_applied");
        return ScriptedWorker.with(400, Map.of(), body.replace("Because of bad-request.", detail));
    }

    private static ScriptedWorker.Step ofEarlierRelease() {
        return badRequest("Unknown parameter 'db'. Supported parameters: w.");
    }

    @Test
    void aViewSendsItsDatabaseToThatLeader() {
        w1.then(ScriptedWorker.written());
        w2.then(ScriptedWorker.written());

        client.database(0).typed(Codec.LONG).put(KEY, 1L).orThrow();
        client.database(0).database(1).async().delete(KEY).join().orThrow();
        client.delete(KEY).orThrow();

        assertThat(w2.received()).extracting(Received::target).containsExactly("/kv/k2?db=0");
        assertThat(w2.sessions()).extracting(Received::target).containsExactly("/sessions?key=k2&db=0");
        assertThat(w1.received()).extracting(Received::target).containsExactly("/kv/k2?db=1", "/kv/k2");
    }

    /** A key is the digit of its database, and then its name. */
    private record DigitFirst() implements KeyCodec {
        @Override
        public int database(Bytes key) {
            return key.at(0) - '0';
        }

        @Override
        public Bytes name(Bytes key) {
            return key.slice(1, key.length());
        }

        @Override
        public Bytes key(int database, Bytes name) {
            return Bytes.utf8(database + name.asUtf8().orElseThrow());
        }
    }

    @Test
    void aViewOfAllDatabasesSendsEachKeyToItsLeaderAndWantsNoHint() {
        QuorateClient all = client.allDatabases(new DigitFirst());
        w1.then(ScriptedWorker.found("w1", "one"));
        w2.then(ScriptedWorker.found("w2", "zero"));

        assertThat(all.get("0" + KEY).text()).contains("zero");
        assertThat(all.get("1" + KEY).text()).contains("one");

        assertThat(w1.received().getFirst().target()).startsWith("/kv/k2?").endsWith("&db=1");
        assertThat(w2.received().getFirst().target()).startsWith("/kv/k2?").endsWith("&db=0");
        assertThat(w2.received().getFirst().header("Prefer")).isEqualTo("no-hint");
    }

    @Test
    void onlyTheClientClosesItsViewsAndTheirWatches() {
        QuorateClient view = client.database(0);
        w2.then(ScriptedWorker.found("w2", "v"));
        Watch watch = view.watch(WatchOptions.of(""));

        view.close();
        assertThat(view.get(KEY).text()).contains("v");

        client.close();
        assertThat(watch.iterator().hasNext()).isFalse();
        assertThatIllegalStateException().isThrownBy(() -> view.get(KEY));
        assertThatIllegalStateException().isThrownBy(() -> view.watch(WatchOptions.of("")));
    }

    @Test
    void aDatabaseHasANumberFrom0To255() {
        assertThatNoException().isThrownBy(() -> client.database(255));
        assertThatIllegalArgumentException().isThrownBy(() -> client.database(256));
        assertThatIllegalArgumentException().isThrownBy(() -> client.database(-1));
    }

    @Test
    void aWorkerOfAnEarlierReleaseIsPassedOver() {
        w2.then(ofEarlierRelease());
        w1.then(ScriptedWorker.written()).then(ScriptedWorker.stream(body -> body.write(HEARTBEAT)));

        client.database(0).delete(KEY).orThrow();
        try (Watch watch = client.database(0).watch(WatchOptions.of(""))) {
            assertThat(watch.iterator().next()).isEqualTo(new WatchEvent.Progress("p"));
        }

        assertThat(w2.received()).hasSize(2);
        assertThat(w1.received())
                .hasSize(2)
                .allMatch(request -> request.target().endsWith("db=0"));
    }

    @Test
    void aClusterOfAnEarlierReleaseRefusesAfterOneRound() {
        w1.then(ofEarlierRelease());
        w2.then(ofEarlierRelease());

        assertThatExceptionOfType(QuorateException.class)
                .isThrownBy(() -> client.database(0).delete(KEY).orThrow())
                .withMessageStartingWith("bad-request: A worker runs a release before 0.7.0");
        assertThatExceptionOfType(WatchEndedException.class)
                .isThrownBy(() ->
                        client.database(0).watch(WatchOptions.of("")).iterator().next())
                .withMessageContaining("Upgrade the workers");

        assertThat(List.of(w1, w2)).allMatch(worker -> worker.received().size() == 2);
    }

    @Test
    void aWriteWhoseSessionIsOfAnotherPartitionGetsAnIdempotencyKey() {
        w1.then(badRequest(
                        "session 0-7-1 belongs to partition 0 and the key to partition 1: open a session for the key"))
                .then(ScriptedWorker.written());

        client.delete("").orThrow();

        assertThat(w1.received()).extracting(Received::target).containsOnly("/kv/?emptyKey=true");
        assertThat(w1.received().getLast().header("Quorate-Session")).isEmpty();
        assertThat(w1.received().getLast().header("Idempotency-Key")).isNotEmpty();
    }

    @Test
    void aTargetThatIsTooLongForARequestLineIsSentInTheBody() {
        String cursor = "c".repeat(30_000);
        w2.then(ScriptedWorker.with(200, Map.of(), "{\"items\":[]}"));

        client.database(0).page(ListOptions.of("").from(cursor)).orThrow();

        Received sent = w2.received().getFirst();
        assertThat(sent.method() + " " + sent.target()).isEqualTo("POST /request");
        assertThat(sent.header("Quorate-Method")).isEqualTo("GET");
        assertThat(sent.body()).isEqualTo("/kv?prefix=&limit=1000&values=false&cursor=" + cursor + "&db=0\n");
    }

    @Test
    void listingsWatchesAndCommitsOfAllDatabasesNameEach() {
        String change =
                "{\"event\":\"delete\",\"db\":7,\"key\":\"k\",\"revision\":\"1-1\",\"timeMillis\":5,\"partition\":0,\"position\":\"q\"}\n";
        w1.then(ScriptedWorker.with(200, Map.of(), "{\"items\":[{\"db\":3,\"key\":\"k\",\"revision\":\"1-1\"}]}"))
                .then(ScriptedWorker.with(200, Map.of("Quorate-Revision", "1-2"), "{\"items\":[{},{}]}"))
                .then(ScriptedWorker.stream(body -> body.write(HEARTBEAT + change)));

        try (QuorateClient fixed =
                QuorateClient.builder().address(w1.address()).onlyTheseWorkers().build()) {
            QuorateClient all = fixed.database(5).allDatabases(new DigitFirst());
            assertThat(all.list(ListOptions.of(""))).extracting(ListedKey::key).containsExactly(Bytes.utf8("3k"));
            all.commit(List.of(new Command.Delete(Bytes.utf8("0k")), new Command.Delete(Bytes.utf8("2k"))))
                    .orThrow();
            Iterator<WatchEvent> events = all.watch(WatchOptions.of("")).iterator();
            assertThat(events.next()).isEqualTo(new WatchEvent.Progress("p"));
            assertThat(((WatchEvent.Change) events.next()).key()).isEqualTo(Bytes.utf8("7k"));
        }

        assertThat(w1.received())
                .hasSize(3)
                .allMatch(request -> request.target().endsWith("db=all"));
        assertThat(w1.received().get(1).body())
                .contains("{\"op\":\"delete\",\"db\":0,\"key\":\"k\"},{\"op\":\"delete\",\"db\":2,\"key\":\"k\"}");
    }
}
