package io.quorate.resp;

import static io.quorate.resp.FakeKeyspace.inDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.log.Publication;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.port.AccessService;
import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.execution.SharedState;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrackingTest {
    private static final String INVALIDATE = ">2 $10 invalidate ";

    private final FakePeers peers = new FakePeers();
    private final SharedState shared = peers.add("w1", FakeConnection.SCRIPTS);
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final ClientRegistry registry = FakeConnection.newRegistry();

    private FakeConnection connect(AccessService access, String... commands) {
        var client =
                new FakeConnection(cluster, FakeConnection.settings(7_001, false, false, access, shared), registry);
        for (String command : commands) {
            client.send(command);
            peers.run(100);
            assertThat(client.replies()).isNotEmpty().doesNotStartWith("-");
        }
        return client;
    }

    private FakeConnection tracking(String options) {
        return connect(AccessService.OPEN, "HELLO 3", "CLIENT TRACKING ON " + options);
    }

    private void feed(int partition, FeedOutcome outcome) {
        Objects.requireNonNull(peers.keyPolls.remove(partition)).accept(outcome);
        peers.run(1_000);
    }

    /** Reports changes in the partition of the first key. */
    private void change(String... keys) {
        feed(
                cluster.partitioning.of(Bytes.utf8(keys[0])),
                new FeedOutcome.Messages(
                        List.of(new FeedOutcome.Published(
                                1,
                                Stream.of(keys)
                                        .map(key ->
                                                new Publication(Bytes.utf8(key), Bytes.EMPTY, false, Optional.empty()))
                                        .toList())),
                        1));
    }

    @ParameterizedTest
    @CsvSource({
        "'', GET a",
        "OPTIN, CLIENT CACHING YES;MULTI;PING;GET a;EXEC;GET b",
        "OPTOUT, CLIENT CACHING NO;GET b;STRLEN a",
        "BCAST PREFIX a, GET b"
    })
    void eachModeSelectsItsKeys(String mode, String commands) {
        FakeConnection client = tracking(mode);
        Stream.of(commands.split(";")).forEach(client::call);
        change("a", "b");
        assertThat(client.replies()).isEqualTo(INVALIDATE + "*1 $1 a");
        client.call("GET a");
        client.call("CLIENT TRACKING OFF");
        change("a");
        assertThat(client.replies()).isEmpty();
    }

    @Test
    void prefixesAreLimitedOnlyByTheirMemory() {
        FakeConnection client = tracking("BCAST PREFIX a");
        IntStream.range(0, 30_000)
                .forEach(user -> assertThat(client.call("CLIENT TRACKING ON BCAST PREFIX user:" + user + ":"))
                        .isEqualTo("+OK"));
        change("user:29999:name", "user:30000:name");
        assertThat(client.replies()).isEqualTo(INVALIDATE + "*1 $15 user:29999:name");

        assertThat(Stream.of("user:", "user:7:name", "x PREFIX xy"))
                .allSatisfy(prefix -> assertThat(client.call("CLIENT TRACKING ON BCAST PREFIX " + prefix))
                        .contains("overlaps"));
        assertThat(IntStream.range(0, 2_000)
                        .mapToObj(i -> client.call("CLIENT TRACKING ON BCAST PREFIX " + i + ":".repeat(4_000))))
                .startsWith("+OK")
                .last()
                .asString()
                .startsWith("-ERR a connection tracks at most");
    }

    @Test
    void aClientHearsOfItsOwnWriteBeforeTheReply() {
        FakeConnection client = tracking("");
        client.call("GET a");
        assertThat(client.call("SET a 1")).isEqualTo(INVALIDATE + "*1 $1 a +OK");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "BCAST"})
    void anInvalidationThatOvertakesAReadIsRepeated(String mode) {
        FakeConnection client = tracking(mode);
        cluster.held = Optional.of(new ArrayDeque<>());
        client.send("GET a");
        change("a");
        cluster.held.orElseThrow().removeFirst().run();
        assertThat(client.replies()).isEqualTo(INVALIDATE + "*1 $1 a _ " + INVALIDATE + "*1 $1 a");
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITION_GONE", "NO_QUORUM", "DEADLINE"})
    void aFeedThatFailsEmptiesTheCaches(Problem problem) {
        FakeConnection client = tracking("");
        client.call("GET a");
        feed(0, new FeedOutcome.NotServed(problem, ""));
        assertThat(client.replies()).isEqualTo(INVALIDATE + "*1 $1 a " + INVALIDATE + "_");
        assertThat(peers.keyPolls).containsKey(0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "EVAL return 0; {t}u",
                "EVAL_RO \"return redis.call('GET', '{t}u')\" 1 {t}a; {t}u",
                "FCALL f 1 {t}a; {t}u",
                "SORT_RO {t}a BY {t}*; {t}u {t}a",
                "SORT {t}a GET {t}*; {t}u {t}a"
            })
    void aKeyThatACommandMayHaveReadIsInvalidated(String command, String keys) {
        FakeConnection client = tracking("");
        for (String line : List.of(
                "FUNCTION LOAD \"#!lua name=l\\nredis.register_function('f', function() return 1 end)\"", command)) {
            client.send(line);
            peers.run(100);
            client.runTimers();
            assertThat(client.replies()).isNotEmpty().doesNotStartWith("-");
        }
        change("{t}u");
        assertThat(invalidated(client)).isEqualTo(keys);
    }

    private static String invalidated(FakeConnection client) {
        return client.replies().replace(INVALIDATE, "").replaceAll("\\*1 \\$\\d+ ", "");
    }

    @Test
    void aScriptWatchesTheReadableKeysOfEveryDatabaseThatItCanSelect() {
        FakeConnection sharded = tracking("");
        FakeConnection optedOut = tracking("OPTIN");
        FakeConnection limited = connect(FixedGrants.of("read-db:1:a"), "HELLO 3", "SELECT 1", "CLIENT TRACKING ON");
        sharded.call("EVAL return 1 {t}a");
        optedOut.call("EVAL return 0");
        limited.call("EVAL_RO return 0");
        change("{t}u");
        change(inDatabase(1, "a"), inDatabase(1, "secret"), inDatabase(2, "b"));
        assertThat(Stream.of(sharded, optedOut, limited))
                .map(TrackingTest::invalidated)
                .containsExactly("{t}u a secret b", "", "a");
        assertThat(sharded.call("SET {t}u 1")).isEqualTo(INVALIDATE + "*1 $4 {t}u +OK");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "BCAST"})
    void anInvalidationThatOvertakesAScriptIsRepeated(String mode) {
        FakeConnection client = tracking(mode);
        cluster.held = Optional.of(new ArrayDeque<>());
        client.send("EVAL return 0");
        change("u");
        cluster.held.orElseThrow().removeFirst().run();
        assertThat(invalidated(client)).isEqualTo("u _ u");

        client.send("EVAL return 0");
        change(IntStream.range(0, 2_000).mapToObj(number -> "{t}" + number).toArray(String[]::new));
        client.replies();
        cluster.held.orElseThrow().removeFirst().run();
        assertThat(invalidated(client)).startsWith("_ {t}0 ").endsWith(" {t}1023 _");
    }

    @Test
    void aFlushEndsTheInvalidationsThatFollowAScript() {
        FakeConnection client = tracking("");
        client.call("EVAL return 0");
        change(Collections.nCopies(70_000, "u").toArray(String[]::new));
        assertThat(client.replies()).endsWith("u " + INVALIDATE + "_");
        assertThat(shared.tracking().flushes()).isOne();
    }

    @Test
    void aRedirectedBroadcastNamesOnlyReadableKeys() {
        FakeConnection receiver = connect(AccessService.OPEN, "SUBSCRIBE __redis__:invalidate");
        connect(FixedGrants.of("read-db:1"), "CLIENT TRACKING ON BCAST REDIRECT 1");
        change("secret", inDatabase(1, "a.quorate-upload.") + "0".repeat(32), inDatabase(1, "a"));
        assertThat(receiver.replies()).isEqualTo("*3 $7 message $20 __redis__:invalidate *1 $1 a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MONITOR",
                "CLIENT KILL ID 9",
                "CONFIG RESETSTAT",
                "FUNCTION FLUSH",
                "FUNCTION DUMP",
                "FUNCTION LIST WITHCODE"
            })
    void theRoleOfAnApplicationCannotSeeOrDisturbOthers(String command) {
        assertThat(connect(FixedGrants.of("write-db:1", "monitor")).call(command))
                .startsWith("-NOPERM");
    }
}
