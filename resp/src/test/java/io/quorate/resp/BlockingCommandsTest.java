package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Problem;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.resp.client.ClientRegistry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Blocking commands on a connection. The core's tests cover the waiting itself. */
class BlockingCommandsTest {
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final ClientRegistry registry = FakeConnection.newRegistry();
    private final FakeConnection client = new FakeConnection(cluster, FakeConnection.SETTINGS, registry);
    private final FakeConnection other = new FakeConnection(cluster, FakeConnection.SETTINGS, registry);

    @Test
    void aBlockedClientIsListedAndCountedUntilItIsUnblocked() {
        assertThat(client.call("BLPOP q 0")).isEmpty();
        assertThat(other.call("CLIENT LIST ID 1")).contains("flags=b", "cmd=blpop");
        assertThat(other.call("INFO clients")).contains("blocked_clients:1");

        assertThat(other.call("CLIENT UNBLOCK 1")).isEqualTo(":1");
        assertThat(client.replies()).isEqualTo("*-1");
        assertThat(other.call("CLIENT UNBLOCK 1")).isEqualTo(":0");
        assertThat(other.call("INFO clients")).contains("blocked_clients:0");
    }

    @Test
    void aClientCanBeUnblockedWithAnError() {
        client.send("XREAD BLOCK 0 STREAMS s $");
        other.send("CLIENT UNBLOCK 1 ERROR");
        assertThat(client.replies()).startsWith("-UNBLOCKED");
    }

    @Test
    void theWaitingTimeIsSubtractedFromTheLatency() {
        client.send("BZPOPMIN z 0");
        other.send("CLIENT UNBLOCK 1");
        assertThat(client.lastMeteredNanos).isLessThan(-FakeKeyspace.WAITED_NANOS / 2);
    }

    @Test
    void earlierCommandsCompleteFirst() {
        Deque<Runnable> steps = new ArrayDeque<>();
        cluster.held = Optional.of(steps);
        client.send("RPUSH q a", "BLPOP q 0");
        steps.removeFirst().run();
        assertThat(client.replies()).isEqualTo(":1 *2 $1 q $1 a");
    }

    @Test
    void identicalPopsShareARequestAndThoseThatFindNothingBlock() {
        other.send("RPUSH q a b");
        cluster.runs.clear();

        client.send("BLPOP q 0", "BLPOP q 0", "BLPOP q 0", "BLPOP q 0");

        assertThat(cluster.runs).hasSize(1);
        assertThat(client.replies()).isEqualTo("*2 $1 q $1 a *2 $1 q $1 b");
        other.call("RPUSH q c");
        other.send("CLIENT UNBLOCK 1");
        assertThat(client.replies()).isEqualTo("*-1 *2 $1 q $1 c");
    }

    @Test
    void anElementThatArrivesBetweenIdenticalPopsGoesToTheFirst() {
        Reply element = Reply.array(Reply.bulk("q"), Reply.bulk("a"));
        cluster.nextRuns.add(new RedisOutcome.Done(List.of(new Reply.NullArray(), element), 2, 0, false));

        client.send("BLPOP q 0", "BLPOP q 0");

        assertThat(client.replies()).isEqualTo("*2 $1 q $1 a");
        assertThat(registry.blocked()).isEqualTo(1);
    }

    @Test
    void identicalPopsAreRepeatedOnlyIfTheyHadNoEffect() {
        other.send("RPUSH q a b");
        cluster.nextRuns.add(new RedisOutcome.Unknown());
        client.send("BLPOP q 0", "BLPOP q 0");
        assertThat(client.replies()).contains("may or may not").doesNotContain("$1 a");

        cluster.nextRuns.add(new RedisOutcome.NotServed(Problem.NO_LEADER, "no leader"));
        client.send("BLPOP q 0", "BLPOP q 0");
        assertThat(client.replies()).isEqualTo("*2 $1 q $1 a *2 $1 q $1 b");
    }

    @Test
    void aTransactionDoesNotWait() {
        client.send("MULTI", "BLPOP q 0", "EXEC");
        assertThat(client.replies()).isEqualTo("+OK +QUEUED *1 *-1");
    }

    @ParameterizedTest
    @CsvSource({
        "BLPOP a b c d 0, -CROSSSLOT",
        "BLPOP q -1, -ERR timeout is negative",
        "BLMPOP 0 0 q LEFT, -ERR numkeys",
        "XREAD STREAMS s 0, *-1"
    })
    void theseAreAnsweredAtOnce(String command, String reply) {
        assertThat(client.call(command)).startsWith(reply);
    }
}
