package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.core.log.Publication;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Connection commands, and the order of execution and replies. */
class CommandDispatcherTest {
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final FakeConnection connection = new FakeConnection(cluster);

    private Deque<Runnable> hold() {
        Deque<Runnable> steps = new ArrayDeque<>();
        cluster.held = Optional.of(steps);
        return steps;
    }

    @Test
    void commandsOnOneKeyRunSequentially() {
        Deque<Runnable> steps = hold();
        connection.send("SET k 1");
        connection.send("GET k");
        connection.send("INCR k");
        connection.send("GET k");
        assertThat(steps).hasSize(1);
        while (!steps.isEmpty()) {
            assertThat(steps).hasSize(1);
            steps.removeFirst().run();
        }
        assertThat(connection.replies()).isEqualTo("+OK $1 1 :2 $1 2");
    }

    @Test
    void aPipelineTravelsAsOneRequestForEachPartition() {
        connection.send("SET a 1", "SET d 5", "INCR a", "PING", "INCR d", "GET a");
        assertThat(connection.replies()).isEqualTo("+OK +OK :2 +PONG :6 $1 2");
        assertThat(cluster.runs).map(run -> run.atomicCommands().size()).containsExactly(3, 2);
    }

    @Test
    void commandsThatTheLeaderDidNotReachAreSentAgain() {
        cluster.unitsPerRun = 2;
        connection.send("INCR a", "INCR a", "INCR a", "INCR a", "INCR a");
        assertThat(connection.replies()).isEqualTo(":1 :2 :3 :4 :5");
        assertThat(cluster.runs).map(run -> run.atomicCommands().size()).containsExactly(5, 3, 1);
    }

    @Test
    void aMessageIsOrderedWithTheCommandsOnOtherPartitions() {
        Deque<Runnable> steps = hold();
        connection.send("SET a 1", "PUBLISH d first", "PUBLISH a second", "SET a 2");
        steps.removeFirst().run();
        assertThat(cluster.published).isEmpty();
        assertThat(steps).hasSize(1);
        steps.removeFirst().run();
        assertThat(cluster.published).map(each -> each.message().toString()).containsExactly("first", "second");
        assertThat(cluster.text("a")).isEqualTo("1");
        steps.removeFirst().run();
        assertThat(cluster.runs.getLast().after())
                .map(Publication.Predecessor::partition)
                .contains(cluster.partition("d"));
    }

    @Test
    void anErrorOfAScriptDoesNotBecomeAMetricLabel() {
        cluster.nextRuns.add(new RedisOutcome.Done(List.of(new Reply.ErrorReply("user7")), 0, 0, false));
        assertThat(connection.call("GET a")).isEqualTo("-user7");
        assertThat(connection.metered).containsExactly("string err");
    }

    @Test
    void commandsOnDifferentPartitionsRunConcurrentlyAndReplyInOrder() {
        Deque<Runnable> steps = hold();
        assertThat(cluster.partition("a")).isNotEqualTo(cluster.partition("d"));
        connection.send("SET a 1");
        connection.send("SET d 2");
        connection.send("PING");
        assertThat(steps).hasSize(2);
        steps.removeLast().run();
        assertThat(connection.replies()).isEmpty();
        steps.removeLast().run();
        assertThat(connection.replies()).isEqualTo("+OK +OK +PONG");
    }

    @Test
    void aCommandAcrossPartitionsIsOrderedOnlyWithThoseThatShareAKey() {
        Deque<Runnable> steps = hold();
        connection.send("MSET a 1 d 1");
        connection.send("MGET k0 k1 k2");
        connection.send("SET d 2");
        connection.send("MGET a d");
        assertThat(steps).hasSize(2);
        while (!steps.isEmpty()) {
            steps.removeLast().run();
        }
        assertThat(connection.replies()).isEqualTo("+OK *3 $-1 $-1 $-1 +OK *2 $1 1 $1 2");
    }

    @Test
    void aKeyspaceCommandRunsExclusively() {
        Deque<Runnable> steps = hold();
        connection.send("SET a 1");
        connection.send("SET d 2");
        connection.send("DBSIZE");
        steps.removeFirst().run();
        steps.removeFirst().run();
        assertThat(connection.replies()).isEqualTo("+OK +OK :2");
    }

    @Test
    void aPipelinedTransactionRunsAfterItsWatch() {
        Deque<Runnable> steps = hold();
        connection.send("WATCH k");
        connection.send("MULTI");
        connection.send("SET k 1");
        connection.send("EXEC");
        assertThat(steps).hasSize(1);
        steps.removeFirst().run();
        cluster.records.put(
                Bytes.utf8("k"),
                new io.quorate.api.Record(
                        Value.json("2"), new io.quorate.api.Revision(9, 9), 0, io.quorate.api.Record.NEVER, ""));
        steps.removeFirst().run();
        assertThat(connection.replies()).isEqualTo("+OK +OK +QUEUED *-1");
    }

    @Test
    void repliesFollowTheProtocolVersion() {
        assertThat(connection.call("GET k")).isEqualTo("$-1");
        assertThat(connection.call("HELLO 3"))
                .startsWith("%7 $6 server $5 redis")
                .contains("$5 proto :3")
                .contains("$4 mode $10 standalone");
        assertThat(connection.call("GET k")).isEqualTo("_");
        assertThat(connection.call("HELLO")).contains("$5 proto :3");
        assertThat(connection.call("HELLO 4")).isEqualTo("-NOPROTO unsupported protocol version");
        assertThat(connection.call("HELLO x")).isEqualTo("-ERR Protocol version is not an integer or out of range");
        assertThat(connection.call("HELLO 2 SETNAME me")).startsWith("*14 ");
        assertThat(connection.call("CLIENT GETNAME")).isEqualTo("$2 me");
        assertThat(connection.call("RESET")).isEqualTo("+RESET");
        assertThat(connection.call("CLIENT GETNAME")).isEqualTo("$-1");
    }

    @Test
    void aReplyUsesTheProtocolVersionOfItsRequest() {
        Deque<Runnable> steps = hold();
        connection.send("GET k");
        connection.send("HELLO 3");
        connection.send("GET k");
        while (!steps.isEmpty()) {
            steps.removeFirst().run();
        }
        assertThat(connection.replies()).startsWith("$-1 %7 ").endsWith(" _");
    }

    @Test
    void clientMetadataCanBeSetAndRead() {
        assertThat(connection.call("CLIENT SETNAME me")).isEqualTo("+OK");
        assertThat(connection.call("CLIENT SETNAME 'm e'")).startsWith("-ERR Client names cannot contain spaces");
        assertThat(connection.call("CLIENT SETINFO LIB-NAME lib")).isEqualTo("+OK");
        assertThat(connection.call("CLIENT SETINFO LIB-VER 1.2")).isEqualTo("+OK");
        assertThat(connection.call("CLIENT SETINFO FOO 1.2")).isEqualTo("-ERR Unrecognized option 'FOO'");
        assertThat(connection.call("CLIENT ID")).isEqualTo(":1");
        assertThat(connection.call("CLIENT INFO")).contains("id=1 ", " name=me ", " lib-name=lib lib-ver=1.2 resp=2");
        assertThat(connection.call("CLIENT LIST")).contains("id=1 ");
        assertThat(connection.call("CLIENT NO-EVICT on")).isEqualTo("+OK");
        assertThat(connection.call("CLIENT INFO")).contains(" flags=e ");
        assertThat(connection.call("CLIENT PAUSE 1")).startsWith("-ERR unknown subcommand 'PAUSE'");
    }

    @Test
    void withoutSecurityTheDefaultUserAcceptsAnyPassword() {
        assertThat(connection.call("AUTH default secret")).isEqualTo("+OK");
        assertThat(connection.call("HELLO 3 AUTH default secret SETNAME me")).startsWith("%7 ");
        assertThat(connection.call("CLIENT GETNAME")).isEqualTo("$2 me");
        assertThat(connection.call("AUTH secret"))
                .startsWith("-ERR AUTH <password> called without any password configured");
        assertThat(connection.call("AUTH me secret")).startsWith("-WRONGPASS invalid username-password pair");
        assertThat(connection.call("HELLO 3 AUTH me secret")).startsWith("-WRONGPASS ");
        assertThat(connection.call("HELLO 3 AUTH default")).isEqualTo("-ERR Syntax error in HELLO option 'AUTH'");
        assertThat(connection.call("AUTH a b c")).isEqualTo("-ERR syntax error");
    }

    @Test
    void keysAreInaccessibleAfterAnInvalidSelect() {
        assertThat(connection.call("SELECT 256")).isEqualTo("-ERR DB index is out of range");
        assertThat(connection.call("PING")).isEqualTo("+PONG");
        assertThat(connection.call("SELECT 0")).isEqualTo("+OK");
        assertThat(connection.call("SET k v")).isEqualTo("+OK");
        connection.call("SELECT -1");
        assertThat(connection.call("SET k w")).startsWith("-ERR the last SELECT failed");
        assertThat(connection.isEnded()).isTrue();
        assertThat(cluster.text("k")).isEqualTo("v");
    }

    @Test
    void anInvalidSelectInATransactionAbortsIt() {
        connection.send("MULTI", "SELECT 256", "SET k v");
        connection.replies();
        assertThat(connection.call("EXEC")).startsWith("-EXECABORT ");
        assertThat(cluster.records).isEmpty();
    }

    @Test
    void theServerDescribesItself() {
        assertThat(connection.call("PING")).isEqualTo("+PONG");
        assertThat(connection.call("PING hi")).isEqualTo("$2 hi");
        assertThat(connection.call("ECHO hi")).isEqualTo("$2 hi");
        assertThat(connection.call("TIME")).startsWith("*2 $10 ");
    }

    @Test
    void commandsAfterQuitAreIgnored() {
        assertThat(connection.call("QUIT")).isEqualTo("+OK");
        assertThat(connection.isEnded()).isTrue();
    }

    @Test
    void anHttpRequestClosesTheConnection() {
        assertThat(connection.call("POST / HTTP/1.1")).isEmpty();
        assertThat(connection.isEnded()).isTrue();
    }

    @Test
    void everyCommandIsMeasuredByItsFamily() {
        connection.call("GET k");
        connection.call("INCR k");
        connection.call("NOSUCH");
        connection.call("GET");
        assertThat(connection.metered).containsExactly("string ok", "number ok", "other err", "string err");
    }
}
