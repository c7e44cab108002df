package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Requests of different connections that reach the gateway in one iteration. */
class RedisBatchMergerTest extends RedisScenario {

    private void submit(String name, String user, int database, String... lines) {
        var atomicCommands = Stream.of(lines).map(RedisScenario::atomicCommand).toList();
        var request = new RedisBatch(
                0, 1, database, 1 << 20, true, atomicCommands, List.of(), Optional.empty(), Optional.empty());
        Now now = cluster.now();
        long id = cluster.requestId(name);
        cluster.worker("w3")
                .act(core -> core.request(
                        id, user, new ClientRequest.Redis(request), now.monotonicNanos() + TIMEOUT_NANOS, now));
    }

    private void inOneIteration(Runnable requests) {
        cluster.worker("w3").beginIteration();
        requests.run();
        cluster.worker("w3").endIteration();
    }

    private RedisOutcome outcome(String name) {
        return ((ClientReply.Executed) cluster.response(name)).outcome();
    }

    private String replies(String name) {
        return text(((RedisOutcome.Done) outcome(name)).replies());
    }

    @Test
    void theyShareOneSessionRecordAndEachGetsItsOwnReplies() {
        inOneIteration(() -> {
            submit("one", "", 0, "INCRBY a 1", "INCRBY b 2");
            submit("two", "", 0, "INCRBY c 3");
        });
        run("settle", "expect w1 entry 2 put,put,put,putsystem", "expect w1 entry 3 none");
        assertThat(replies("one")).isEqualTo("1 2");
        assertThat(replies("two")).isEqualTo("3");
    }

    @Test
    void otherUsersAndDatabasesAreNotMerged() {
        inOneIteration(() -> {
            submit("one", "ann", 0, "INCR a");
            submit("two", "bob", 0, "INCR b");
            submit("three", "ann", 1, "INCR a");
        });
        run("settle", "expect w1 entry 2 put,putsystem");
        assertThat(replies("three")).isEqualTo("1");
    }

    @Test
    void aRequestThatIsCutShortEndsAndThoseAfterItAreSentAgain() {
        call(0, "SET stored 10");
        run("checkpoint w1", "settle", "evict w1");
        call(0, "SET warm 1");
        inOneIteration(() -> {
            submit("one", "", 0, "SET a 1", "INCR stored");
            submit("two", "", 0, "INCRBY stored 5");
            submit("three", "", 0, "GET a");
        });
        run("settle");
        assertThat(List.of(replies("one"), replies("two"), replies("three"))).containsExactly("OK", "15", "1");
    }

    @Test
    void moreThanTheLimitAreAllAppliedOnce() {
        int count = 2 * RedisBatchMerger.MAX_MERGED_COMMANDS + 1;
        inOneIteration(() -> IntStream.range(0, count).forEach(each -> submit("r" + each, "", 0, "INCR a")));
        run("settle");
        assertThat(IntStream.range(0, count).map(each -> Integer.parseInt(replies("r" + each))))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, count).boxed().toList());
    }

    @Test
    void withoutAReplyEachOutcomeIsUnknown() {
        inOneIteration(() -> {
            submit("one", "", 0, "INCR a");
            submit("two", "", 0, "INCR b");
        });
        run("wait 31000ms");
        assertThat(List.of(outcome("one"), outcome("two"))).containsOnly(new RedisOutcome.Unknown());
    }
}
