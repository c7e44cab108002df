package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Reply;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The changes after which EXEC aborts. The watched key is k. */
class RedisWatchTest extends RedisScenario {
    private static final String SHORT = "SET result 1;PING";
    private static final String LONG = ("SET large " + "v".repeat(900_000) + ";").repeat(4) + "PING";
    private static final String ABORTED = "nil";

    private static final String OTHER_KEYS =
            IntStream.range(0, 5_000).mapToObj(key -> " other" + key).collect(Collectors.joining());

    private Revision watched = Revision.NONE;

    private void watch(String... before) {
        call(1, Stream.concat(Stream.of(before), Stream.of("WATCH k")).toArray(String[]::new));
        keep(done().replies().getLast());
    }

    private void keep(Reply ofWatch) {
        List<Reply> numbers = ((Reply.Array) ofWatch).items();
        watched = new Revision(((Reply.Int) numbers.get(0)).number(), ((Reply.Int) numbers.get(1)).number());
    }

    private String exec(String transaction) {
        Map<Bytes, Revision> keys = Map.of(new Database(1).stored(Bytes.utf8("k")), watched);
        send(1, List.of(AtomicCommand.transaction(atomicCommand(transaction).commands(), keys)));
        awaitReply();
        return replies();
    }

    private void assertBothAbort() {
        assertThat(List.of(exec(SHORT), exec(LONG))).containsOnly(ABORTED);
    }

    private void assertBothRun() {
        assertThat(List.of(exec(SHORT), exec(LONG))).allMatch(reply -> reply.endsWith("PONG]"));
    }

    /** Commands are separated by commas, and those of one transaction by semicolons. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET k 1,DEL k",
                "RPUSH k 1,LPOP k",
                "SET k 1,RENAME k other",
                "SET k 1,FLUSHDB",
                "SET k 1;DEL k",
                "RPUSH k 1;LPOP k"
            })
    void aKeyThatWasCreatedAndRemoved(String commands) {
        watch();
        call(1, commands.split(",", -1));
        assertBothAbort();
    }

    @Test
    void aKeyThatALongRequestHasCreatedAndRemoved() {
        watch();
        call(1, "SET k 1;DEL k;" + LONG);
        assertBothAbort();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKeyThatWasCreatedAndHasExpired(boolean isSwept) {
        watch();
        call(1, "SET k 1 PX 5");
        run("wait " + (isSwept ? "2s" : "6ms"), "settle");
        assertBothAbort();
    }

    @Test
    void aKeyThatWasCreatedAndEvicted() {
        watch();
        call(1, "SET k 1 EX 1000");
        limits = List.of(new SizeLimit(new Database(1), SizeLimit.MIN_BYTES, SizeLimit.Policy.VOLATILE_RANDOM));
        call(1, "MSET a %1$s b %1$s".formatted("v".repeat(600_000)));
        for (int round = 0; round < 500 && evictedKeys == 0; round++) {
            run("wait 10ms", "settle");
        }
        assertThat(evictedKeys).isOne();
        limits = List.of();
        assertBothAbort();
    }

    @Test
    void aKeyThatWasCreatedAndRemovedBeforeAFailover() {
        watch();
        call(1, "SET k 1", "DEL k");
        run("crash w1", "sync", "fence w2 w3 term 2", "wait 700ms", "settle", "lead w2 term 2", "settle");
        assertBothAbort();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RPUSH k 1,DEL k", "SET k 1 PX 5"})
    void aChangeInTheEntryOfAnEarlierRemoval(String commands) {
        call(1, "SET earlier 1");
        // Whatever has to be loaded would end the batch.
        call(1, "RPUSH k 1", "DEL k");
        call(1, ("DEL earlier,WATCH k," + commands).split(",", -1));
        keep(done().replies().get(1));
        run("wait 6ms");
        assertBothAbort();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWatchThatIsALongRequest(boolean isChanged) {
        call(1, "WATCH k" + OTHER_KEYS.repeat(4));
        keep(done().replies().getFirst());
        if (isChanged) {
            call(1, "SET k 1", "DEL k");
            assertBothAbort();
        } else {
            assertBothRun();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET k 1,DEL k", "SET k 1;DEL k"})
    void aWatchThatTheLeaderHasForgotten(String commands) {
        watch();
        IntStream.range(0, 5).forEach(group -> call(1, "WATCH" + keys(group)));
        call(1, commands.split(",", -1));
        assertBothAbort();
    }

    private static String keys(int group) {
        return IntStream.range(0, 1_000)
                .mapToObj(key -> " " + group + "-" + key)
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"PEXPIRE k 100000", "PERSIST k", "DEL k", "DEL k,SET k 1", "FLUSHDB", "RENAME k j,RENAME j k"})
    void aChangeOfAnExistingKey(String commands) {
        watch("SET k 1 EX 1000");
        call(1, commands.split(",", -1));
        assertBothAbort();
    }

    @Test
    void changesOfOtherKeysAbortNothing() {
        watch("SET k 1", "DEL k");
        call(1, "SET j 1", "DEL j", "DEL k", "WATCH" + OTHER_KEYS.repeat(4), "SET j 1", "DEL j");
        assertBothRun();
    }

    @Test
    void aKeyThatHadExpiredBeforeTheWatchIsUnchanged() {
        call(1, "SET k 1 PX 5");
        run("wait 6ms");
        watch();
        assertThat(exec(SHORT)).isEqualTo("[OK PONG]");
    }
}
