package io.quorate.resp;

import static io.quorate.resp.FakeKeyspace.inDatabase;
import static io.quorate.resp.FakeKeyspace.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.core.key.Database;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.peers.SharedCursors;
import io.quorate.resp.peers.SharedCursors.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cursors that programs store, parse and print. The workers w1 to w3 are the replicas of every partition. */
class ScanCursorTest {
    private static final List<String> KEYS =
            IntStream.range(10_000, 14_500).mapToObj(key -> "k" + key).toList();
    private static final int MAX_PAGES = 100;

    private final FakeWorkers workers = new FakeWorkers(Partitioner.SHA256);

    @BeforeEach
    void storeKeys() {
        workers.peers.map = workers.keyspace.map;
        KEYS.forEach(key -> workers.keyspace.store(prefixOf(16) + key, "1"));
    }

    private String call(String worker, String line) {
        return workers.call(workers.connect(worker, ServerMode.STANDALONE), line);
    }

    private String direct(String worker, String cursor) {
        return call(worker, "SCAN " + cursor + " COUNT 1000");
    }

    private String eval(String leader, String script) {
        SharedCursors cursors = workers.settings(leader).shared().cursors();
        workers.keyspace.environment = new RedisEnvironment() {
            @Override
            public Optional<Bytes> scanPosition(Database database, long cursor) {
                return cursors.find(database, cursor).map(Position::from);
            }

            @Override
            public Optional<Long> scanCursor(Database database, long previous, Optional<Bytes> next) {
                return Optional.of(cursors.advance(database, previous, next.map(ScanCursorTest::position)));
            }
        };
        return call(leader, "EVAL \"" + script + "\" 0");
    }

    private static Position position(Bytes key) {
        return new Position(0, key, (short) 0);
    }

    private String inScript(String leader, String cursor) {
        return eval(leader, "return redis.call('SCAN', tonumber('" + cursor + "'))");
    }

    private void restart(String worker) {
        workers.peers.kill(worker);
        workers.add(worker);
        workers.peers.run(1);
    }

    /** Returns the elements of all pages. Each cursor passes through a signed 32-bit integer. */
    private static List<String> iterate(String first, BiFunction<Integer, String, String> page) {
        List<String> found = new ArrayList<>();
        String cursor = first;
        int pages = 0;
        do {
            assertThat(pages).isLessThan(MAX_PAGES);
            String reply = page.apply(pages++, cursor);
            assertThat(reply).matches("\\d{1,10}( .*)?");
            List<String> words = List.of(reply.split(" "));
            cursor = Integer.toString(Integer.parseInt(words.getFirst()));
            found.addAll(words.subList(1, words.size()));
        } while (!cursor.equals("0"));
        return found;
    }

    @Test
    void directCallsAndScriptsShareTheirCursorsAtAllWorkers() {
        assertThat(iterate("0", (page, cursor) -> {
                    String worker = FakeWorkers.IDS.get(page % 3);
                    return page % 2 == 0 ? direct(worker, cursor) : inScript(worker, cursor);
                }))
                .isEqualTo(KEYS);
    }

    @Test
    void aWorkerWithoutAReplicaFetchesThePosition() {
        workers.add("w4");
        assertThat(iterate("0", (page, cursor) -> direct(page % 2 == 0 ? "w1" : "w4", cursor)))
                .isEqualTo(KEYS);
    }

    @Test
    void aCursorOutlastsARollingRestart() {
        assertThat(iterate("0", (_, cursor) -> {
                    FakeWorkers.IDS.forEach(this::restart);
                    return inScript("w1", cursor);
                }))
                .isEqualTo(KEYS);
    }

    @Test
    void aFastIterationDoesNotDisplaceASlowOne() {
        SharedCursors cursors = workers.settings("w1").shared().cursors();
        String slow = inScript("w1", "0").split(" ", 2)[0];
        long fast = 0;
        for (int page = 0; page < 3 * SharedCursors.MAX_CURSORS; page++) {
            fast = cursors.advance(new Database(16), fast, Optional.of(position(Bytes.utf8("k" + page))));
        }
        assertThat(iterate(slow, (_, cursor) -> inScript("w2", cursor))).isEqualTo(KEYS.subList(1_000, KEYS.size()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "17",
                "300000000",
                "-1412567",
                "4503599627370497",
                "4.5035996273705e+15",
                "18446744073709551615",
                "2.280449133476e+33",
                "inf"
            })
    void anUnknownCursorStartsAgain(String unknown) {
        assertThat(iterate(unknown, (_, cursor) -> direct("w1", cursor))).isEqualTo(KEYS);
        assertThat(iterate(unknown, (_, cursor) -> eval("w1", "return redis.call('SCAN', '" + cursor + "')")))
                .isEqualTo(KEYS);
    }

    @Test
    void aLargeCountReturnsAllKeysInOnePage() {
        IntStream.range(0, 20_000).forEach(key -> workers.keyspace.store(inDatabase(16, "m") + key, "1"));
        List<String> words = List.of(call("w1", "SCAN 0 COUNT 100000").split(" "));
        assertThat(words.getFirst()).isEqualTo("0");
        assertThat(words.size() - 1).isEqualTo(KEYS.size() + 20_000);
    }

    @Test
    void aCursorOfAnotherDatabaseIsUnknown() {
        workers.keyspace.store(inDatabase(1, "a"), "1");
        String cursor = direct("w1", "0").split(" ", 2)[0];
        FakeConnection other = workers.connect("w1", ServerMode.STANDALONE);
        other.call("SELECT 1");
        assertThat(workers.call(other, "SCAN " + cursor)).isEqualTo("0 a");
    }

    @Test
    void aScriptMayStillRoundACursorWithinOneRun() {
        assertThat(eval(
                        "w1",
                        "local c, n = 0, 0 repeat local r = redis.call('SCAN', ('%g'):format(c))"
                                + " c, n = tonumber(r[1]), n + #r[2] until c == 0 return n"))
                .isEqualTo(":" + KEYS.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "17", "3000000000", "-5", "18446744073709551615"})
    void theCursorOfACollectionIsA32BitIntegerAndAnyOtherStartsAgain(String first) {
        call("w1", "SADD set " + String.join(" ", KEYS.subList(0, 900)));
        assertThat(iterate(first, (_, cursor) -> call("w1", "SSCAN set " + cursor + " COUNT 50")))
                .containsExactlyInAnyOrderElementsOf(KEYS.subList(0, 900));
    }
}
