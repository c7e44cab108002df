package io.quorate.core.worker;

import static io.quorate.core.key.StoredText.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.log.Change;
import io.quorate.core.log.Publication;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.replica.resource.DiskSpace;
import io.quorate.redis.LeaderCommands;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Redis requests that the gateway w3 sends to the leader w1. */
class RedisEvaluatorTest {

    private static final long TIMEOUT_NANOS = 30_000 * Now.NANOS_PER_MILLI;

    private final ScenarioCluster cluster = new ScenarioCluster(LeaderCommands.ENGINE);
    private final ScenarioScript script = new ScenarioScript(cluster);
    private int scriptRuns;
    private long requestId = 1_000;

    /** A script that uses its whole budget. */
    private final class Endless implements ScriptEngine.Program, RedisEnvironment {
        @Override
        public Optional<ScriptEngine.Program> program(RedisBatch.Script wanted) {
            return Optional.of(this);
        }

        @Override
        public Bytes sha1() {
            return Bytes.utf8("endless");
        }

        @Override
        public Bytes source() {
            return sha1();
        }

        @Override
        public Reply run(List<Bytes> keys, List<Bytes> arguments, ScriptEngine.Host host) {
            scriptRuns++;
            host.call(command("SET a changed").argv());
            host.budget().charge(Long.MAX_VALUE);
            return Reply.OK;
        }
    }

    @BeforeEach
    void w1Leads() {
        run("workers w1 w2 w3 quorum 2", "create term 1", "sync", "lead w1 term 1", "settle");
        cluster.all().forEach(worker -> worker.act(core -> core.attach(new Endless())));
    }

    @Test
    void writesOfDifferentKeysShareAnEntry() {
        assertThat(call("SET a 1", "SET b 2", "GET a")).containsExactly("OK", "OK", "1");
        run("expect w1 entry 2 put,put,putsystem", "expect w1 entry 3 none");
    }

    @Test
    void eachVersionOfAKeyHasItsOwnEntry() {
        assertThat(call("INCR a", "INCR a")).containsExactly("1", "2");
        run("expect w1 entry 2 put,putsystem", "expect w1 entry 3 put,putsystem", "expect w1 remembered 0");
    }

    @Test
    void aRequestThatChangesNothingLogsNothing() {
        assertThat(call("DEL a", "SET a 1 XX")).containsExactly("0", "nil");
        run("expect w1 entry 2 none");
    }

    @Test
    void aRetryAtTheNextLeaderReplaysTheEntriesThatSurvived() {
        call("SET a 0");
        send("INCR a", "GET a", "INCR a", "SET b 1", "INCR a");
        run("deliver w3 w1", "sync w1");
        cluster.truncateAppends(4);
        run("deliver w1 w2", "sync w2", "expect w2 entry 4 put,put,putsystem", "expect w2 entry 5 none");
        failOver();
        assertThat(replies()).containsExactly("1", "1", "2", "OK");
        assertThat(call("INCR a")).containsExactly("3");
    }

    @Test
    void aRetryWhoseFirstAttemptWasLostIsAppliedOnce() {
        send("INCR a");
        run("deliver w3 w1");
        failOver();
        assertThat(replies()).containsExactly("1");
    }

    @Test
    void aDelayedAttemptDoesNotTakeALockThatItsRetryFoundTaken() {
        call("SET lock other");
        send("SET lock mine NX");
        run("wait 2100ms", "settle");
        assertThat(replies()).containsExactly("nil");
        run("delete lock at w1", "settle", "repeat w3 w1", "settle");
        assertThat(call("GET lock")).containsExactly("nil");
    }

    @Test
    void aDelayedRequestIsRejectedOnceItsSessionHasMovedOn() {
        call("INCR a");
        call("INCR a");
        run("repeat w3 w1", "settle");
        assertThat(call("GET a")).containsExactly("2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSessionRecordOutlivesALeaderThatStartsWithItsClockSetForward(boolean isEvicted) {
        call("INCR a");
        if (isEvicted) {
            run("wait 10ms", "settle", "checkpoint w1");
        }
        run("crash w1", "clock w1 +3600s", "restart w1", "fence w1 w2 w3 term 2", "wait 700ms", "settle");
        run("lead w1 term 2", "settle", "wait 1s", "settle", "wait 1s", "settle");
        run("repeat w3 w1", "settle", "wait 10ms", "settle");
        assertThat(call("GET a")).containsExactly("1");
        assertThat(changes("w1")).noneMatch(Change.Expire.class::isInstance);
        run("wait 600s", "settle", "wait 1s", "settle");
        assertThat(changes("w1")).anyMatch(Change.Expire.class::isInstance);
    }

    private List<Change> changes(String worker) {
        return cluster.worker(worker).disk.entries().values().stream()
                .flatMap(entry -> entry.changes().stream())
                .toList();
    }

    @Test
    void aWriteWithoutAnyReplyIsUnknownAtItsDeadline() {
        send("INCR a");
        run("deliver w3 w1", "crash w1", "wait 31s");
        assertThat(cluster.response("")).isEqualTo(new ClientReply.Executed(new RedisOutcome.Unknown()));
    }

    @Test
    void aReadOfAnUncommittedValueWaitsForItsCommit() {
        call("GET a");
        run("put a=1 at w1");
        ClientReply before = cluster.response("");
        send("GET a");
        run("deliver");
        assertThat(cluster.response("")).isSameAs(before);
        run("settle");
        assertThat(replies()).containsExactly("1");
    }

    @Test
    void aKeyThatChangesWhileItIsLoadedIsReadAgain() {
        call("MSET a 1 b 1");
        run("checkpoint w1", "evict w1", "hold w1 loads");
        send("MGET a b");
        run("settle", "put a=2 at w1", "settle", "checkpoint w1", "evict w1", "release w1", "settle");
        assertThat(replies()).containsExactly("2,1");
    }

    @Test
    void aKeyThatChangesWhileEarlierKeysAreLoadedIsNotReadFromTheStore() {
        call("MSET a 1 b 1");
        run("checkpoint w1", "evict w1", "hold w1 loads", "hold w1 store");
        String firstLoads = IntStream.range(0, 64).mapToObj(i -> "absent" + i).collect(Collectors.joining(" "));

        send("MGET " + firstLoads + " a b");
        run("settle", "put a=2 at w1", "settle", "checkpoint w1");
        // The first loads of the request, the load of the put, and one more.
        IntStream.range(0, 64 + 2).forEach(_ -> run("release w1 load"));
        run("release w1 store", "settle", "evict w1", "release w1", "settle");

        assertThat(replies()).singleElement().asString().endsWith("nil,2,1");
    }

    @Test
    void aLoadedKeyThatChangesAndIsEvictedWhileLaterKeysAreLoadedIsCurrent() {
        call("MSET a 1 b 1");
        run("checkpoint w1", "evict w1", "hold w1 loads");
        String laterLoads = IntStream.range(0, 200).mapToObj(i -> " absent" + i).collect(Collectors.joining());

        send("MGET a b" + laterLoads);
        run("settle", "release w1 load", "release w1 load", "put a=2 at w1", "settle", "checkpoint w1");
        IntStream.range(0, 100).forEach(_ -> run("release w1 load"));
        // This change is still in the active memtable when the third batch of loads is issued.
        run("evict w1", "put b=3 at w1", "settle");
        IntStream.range(0, 64).forEach(_ -> run("release w1 load", "settle"));
        run("checkpoint w1");
        IntStream.range(0, 64).forEach(_ -> run("release w1 load", "settle", "evict w1"));
        run("release w1", "settle");

        assertThat(replies()).singleElement().asString().startsWith("2,3,nil");
    }

    @Test
    void aRetryReportsAMessageOnlyIfTheReplayedUnitsPublishedOne() {
        assertThat(retried("SET a 1").publishedIndex()).isZero();
        assertThat(retried("PUBLISH news 1").publishedIndex()).isEqualTo(3);
    }

    @Test
    void aDelayedAttemptLogsNothingAfterItsRetryHasEnded() {
        call("SET a 0");
        send("DEL b");
        run("wait 2100ms", "settle");
        int entries = cluster.worker("w1").disk.entries().size();

        run("repeat w3 w1", "settle");

        assertThat(cluster.worker("w1").disk.entries()).hasSize(entries);
    }

    /** Lets the leader run both a first attempt and its retry. */
    private RedisOutcome.Done retried(String command) {
        send(command);
        run("wait 2500ms", "settle");
        RedisOutcome.Done done = (RedisOutcome.Done) ((ClientReply.Executed) cluster.response("")).outcome();
        assertThat(done.isRetry()).isTrue();
        return done;
    }

    @Test
    void aCorruptedRecordIsNotReadAsAbsent() {
        call("SET a 5");
        run("checkpoint w1", "evict w1", "damage w1 a");
        send("INCR a");
        run("settle");
        failOver();
        assertThat(replies()).containsExactly("6");
    }

    @Test
    void aFullDiskRejectsValuesButNotDeletes() {
        call("SET a 1");
        cluster.worker("w1").act(core -> core.backpressure().disk(DiskSpace.LOW, false));
        assertThat(call("SET b 1", "DEL a"))
                .satisfiesExactly(
                        full -> assertThat(full).startsWith("MISCONF"),
                        deleted -> assertThat(deleted).isEqualTo("1"));
    }

    @Test
    void endlessScriptsChangeNothingAndEachTakesAnIterationOfItsOwn() {
        call("SET a 1");
        for (int i = 0; i < 5; i++) {
            send("EVALSHA endless 0");
        }
        run("turn w1 begins", "deliver w3 w1", "turn w1 ends");
        assertThat(scriptRuns).isOne();
        for (int i = 0; i < 10; i++) {
            run("settle", "wait 10ms");
        }
        assertThat(replies()).singleElement().asString().endsWith("nothing was changed");
        assertThat(cluster.worker("w1").longRequests()).isGreaterThanOrEqualTo(5);
        assertThat(call("GET a")).containsExactly("1");
    }

    @Test
    void aRefusedCommandIsNotChargedForWorkThatItDidNotDo() {
        call("ZADD z 1 " + "m".repeat(1_000_000));
        run("hold w1 memory");
        assertLong("ZUNION 60000" + " z".repeat(60_000));
        send("LLEN l");
        run("settle", "wait 50ms", "settle");
        assertThat(replies()).containsExactly("0");
    }

    @Test
    void theFieldsOfStreamEntriesAreCountedBeforeTheReplyIsBuilt() {
        call("XADD k 1-1" + " f v".repeat(30_000));
        run("wait 50ms");
        assertLong("XREAD STREAMS" + " k".repeat(40) + " 0".repeat(40));
    }

    @Test
    void searchingManySetsForALargeMemberIsLimited() {
        call("SADD s " + "m".repeat(1_000_000));
        IntStream.range(0, 200).forEach(set -> call("SADD t" + set + " a"));
        run("wait 50ms");
        assertLong(
                "SDIFF s" + IntStream.range(0, 200).mapToObj(set -> " t" + set).collect(Collectors.joining()));
    }

    @Test
    void manySmallChangesCountAsWork() {
        call("RPUSH l a b");
        send(Collections.nCopies(15, "RPUSH l" + " a".repeat(4_000)).toArray(String[]::new));
        send("EVALSHA endless 0");
        run("turn w1 begins", "deliver w3 w1", "turn w1 ends");
        assertThat(scriptRuns).isZero();
        run("settle", "wait 50ms", "settle");
        assertThat(scriptRuns)
                .as("on the event loop, and then as a long request")
                .isEqualTo(2);
        assertThat(Integer.parseInt(call("LLEN l").getFirst())).isGreaterThan(4_000);
    }

    @Test
    void collectionCommandsWaitTheirTurnWhileTheWorkerIsBusy() {
        send("EVALSHA endless 0");
        send("HINCRBY h n 7");
        send("SET s 1");
        run("turn w1 begins", "deliver w3 w1", "turn w1 ends", "settle", "wait 50ms", "settle");

        assertThat(changes("w1"))
                .flatMap(change ->
                        change.clientKey().stream().map(Bytes::toString).toList())
                .containsExactly("s", "h");
    }

    @Test
    void theNextLeaderAnnouncesAnExpiredKey() {
        send(List.of(new KeyspaceEvents("xE", 1).toAtomicCommand()));
        run("settle");
        run("put " + prefixOf(7) + "a=1 at w1 ttl 2s", "settle");
        run("checkpoint w2", "evict w2");
        failOver();
        run("wait 2s", "settle", "wait 1s", "settle");
        assertThat(cluster.worker("w2").disk.entries().values())
                .flatMap(entry -> entry.changes())
                .filteredOn(Change.Publish.class::isInstance)
                .containsExactly(new Change.Publish(new Publication(
                        Bytes.utf8("__keyevent@7__:expired"), Bytes.utf8("a"), false, Optional.empty())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET a 2", "INCR a"})
    void anExpiredKeyIsAnnouncedBeforeItIsOverwritten(String write) {
        send(List.of(new KeyspaceEvents("$xK", 1).toAtomicCommand()));
        run("settle");
        call("SET b 1 PX 10");
        // The next search for expired keys is half a second after the one that finds b.
        run("wait 20ms", "settle");
        call("SET a 1 PX 50");
        run("wait 10ms", "settle", "checkpoint w1", "evict w1", "wait 60ms", "settle");
        assertThat(events("a")).containsExactly("set");
        call(write);
        run("wait 1s", "settle");
        assertThat(events("a")).containsExactly("set", "expired", write.startsWith("SET") ? "set" : "incrby");
    }

    private List<String> events(String key) {
        return changes("w1").stream()
                .flatMap(
                        change -> change instanceof Change.Publish(Publication each) ? Stream.of(each) : Stream.empty())
                .filter(each -> each.channel().equals(Bytes.utf8("__keyspace@0__:" + key)))
                .map(each -> each.message().toString())
                .toList();
    }

    /** Checks that the command exceeds the short budget, and so leaves the event loop. */
    private void assertLong(String command) {
        int before = cluster.worker("w1").longRequests();
        send(command);
        run("settle", "wait 50ms", "settle");
        assertThat(cluster.worker("w1").longRequests()).isEqualTo(before + 1);
    }

    private void failOver() {
        run(
                "crash w1",
                "fence w2 w3 term 2",
                "wait 700ms",
                "settle",
                "lead w2 term 2",
                "settle",
                "wait 100ms",
                "settle");
    }

    private void run(String... lines) {
        Stream.of(lines).forEach(script::run);
    }

    private static Arguments command(String line) {
        return new Arguments(Stream.of(line.split(" ", -1)).map(Bytes::utf8).toList());
    }

    private void send(String... commands) {
        send(Stream.of(commands).<AtomicCommand>map(line -> command(line)).toList());
    }

    /** The cluster stores the response to a request ID that it did not issue under the empty name. */
    private void send(List<AtomicCommand> atomicCommands) {
        String first = atomicCommands.getFirst().commands().getFirst().keyword(0);
        Bytes endless = Bytes.utf8("endless");
        List<RedisBatch.Script> scripts = first.equals("EVALSHA")
                ? List.of(new RedisBatch.Script(endless, Optional.of(endless), Optional.empty()))
                : List.of();
        var request = new RedisBatch(
                0,
                1,
                Database.SHARDED,
                1 << 20,
                !first.endsWith("GET"),
                atomicCommands,
                scripts,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false);
        Now now = cluster.now();
        cluster.worker("w3")
                .act(core -> core.request(
                        ++requestId, new ClientRequest.Redis(request), now.monotonicNanos() + TIMEOUT_NANOS, now));
    }

    private List<String> call(String... commands) {
        send(commands);
        run("settle");
        return replies();
    }

    private List<String> replies() {
        return ((RedisOutcome.Done) ((ClientReply.Executed) cluster.response("")).outcome())
                .replies().stream().map(RedisEvaluatorTest::text).toList();
    }

    static String text(Reply reply) {
        return switch (reply) {
            case Reply.Simple(String text) -> text;
            case Reply.ErrorReply(String text) -> text;
            case Reply.Int(long number) -> Long.toString(number);
            case Reply.Bulk(Bytes bytes) -> bytes.toString();
            case Reply.Array(List<Reply> items) ->
                items.stream().map(RedisEvaluatorTest::text).collect(Collectors.joining(","));
            case Reply.DoubleReply(String text) -> text;
            case Reply.NestedMap(var items) -> text(new Reply.Array(Reply.nested(items)));
            case Reply.Versioned both -> text(both.resp2());
            default -> "nil";
        };
    }
}
