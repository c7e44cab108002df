package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Problem;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.resp.client.ClientRegistry;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** MULTI, EXEC and WATCH: atomic, in one log entry, and only if the watched keys are unchanged. */
class TransactionsTest {
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final ClientRegistry registry = FakeConnection.newRegistry();
    private final FakeConnection connection = new FakeConnection(cluster, FakeConnection.SETTINGS, registry);
    private final FakeConnection other = new FakeConnection(cluster, FakeConnection.SETTINGS, registry);

    /** Runs the commands as one transaction and returns the reply. */
    private String together(String... commands) {
        connection.call("MULTI");
        Stream.of(commands).forEach(connection::call);
        return connection.call("EXEC");
    }

    @Test
    void aTransactionIsOneRequest() {
        assertThat(connection.call("MULTI")).isEqualTo("+OK");
        assertThat(connection.call("SET {t}a 1")).isEqualTo("+QUEUED");
        assertThat(connection.call("INCRBY {t}a 2")).isEqualTo("+QUEUED");
        assertThat(connection.call("PING")).isEqualTo("+QUEUED");
        assertThat(connection.call("GETSET {t}a x")).isEqualTo("+QUEUED");
        assertThat(connection.call("DEL {t}a {t}b")).isEqualTo("+QUEUED");
        assertThat(connection.call("EXEC")).isEqualTo("*5 +OK :3 +PONG $1 3 :1");
        assertThat(cluster.runs).hasSize(1);
    }

    @Test
    void oneCommandThatFailsDoesNotUndoTheOthers() {
        cluster.store("{t}text", "x");
        assertThat(together("SET {t}a 1", "INCR {t}text", "INCR {t}a"))
                .isEqualTo("*3 +OK -ERR value is not an integer or out of range :2");
        assertThat(cluster.text("{t}a")).isEqualTo("2");
    }

    @Test
    void aChangedWatchedKeyAbortsTheTransaction() {
        cluster.store("k", "1");
        assertThat(connection.call("WATCH k")).isEqualTo("+OK");
        other.call("SET k 2");
        assertThat(together("SET k 3")).isEqualTo("*-1");
        assertThat(cluster.text("k")).isEqualTo("2");
        assertThat(together("SET k 3")).isEqualTo("*1 +OK");
    }

    @Test
    void anUnchangedWatchedKeyDoesNotAbortTheTransaction() {
        connection.call("WATCH {t}a {t}b");
        assertThat(together("APPEND {t}a x")).isEqualTo("*1 :1");
        connection.call("WATCH {t}a");
        assertThat(together()).isEqualTo("*0");
        connection.call("WATCH {t}a");
        other.call("SET {t}a 2");
        assertThat(together()).isEqualTo("*-1");
    }

    @Test
    void aFailedWatchAbortsTheTransaction() {
        cluster.nextRuns.add(new RedisOutcome.NotServed(Problem.NO_LEADER, "nobody leads"));
        assertThat(connection.call("WATCH k")).isEqualTo("-NOREPLICAS nobody leads");
        assertThat(together("SET k 3")).startsWith("-EXECABORT ");
        assertThat(cluster.records).isEmpty();
        assertThat(together("SET k 3")).isEqualTo("*1 +OK");
    }

    @Test
    void aPipelinedWatchAppliesToItsTransaction() {
        connection.send("WATCH k", "SET k 1", "MULTI", "SET k 2", "EXEC");
        assertThat(connection.replies()).isEqualTo("+OK +OK +OK +QUEUED *-1");
    }

    @Test
    void readsShareTheRequestOfAWatchButItsTransactionDoesNot() {
        connection.send("WATCH {t}a", "WATCH {t}b", "GET {t}a", "MULTI", "GET {t}b", "EXEC");

        assertThat(cluster.runs.stream().map(run -> run.atomicCommands().size()))
                .containsExactly(3, 1);
        assertThat(cluster.runs.getLast().atomicCommands().getFirst().watched()).hasSize(2);
    }

    @Test
    void unwatchedKeysAreIgnored() {
        connection.call("WATCH k");
        assertThat(connection.call("UNWATCH")).isEqualTo("+OK");
        other.call("SET k 2");
        assertThat(together("SET k 3")).isEqualTo("*1 +OK");
        connection.call("WATCH k");
        connection.call("MULTI");
        assertThat(connection.call("DISCARD")).isEqualTo("+OK");
        other.call("SET k 4");
        assertThat(together("SET k 5")).isEqualTo("*1 +OK");
    }

    @Test
    void aTransactionOnSeveralPartitionsIsOneRequest() {
        assertThat(connection.call("WATCH k0 k1 k2 k3 k4")).isEqualTo("+OK");
        connection.call("MULTI");
        connection.call("SET k0 v");
        assertThat(connection.call("EXEC")).isEqualTo("*1 +OK");
        assertThat(cluster.runs).hasSize(2).allMatch(RedisBatch::spansPartitions);
        assertThat(cluster.runs.getLast().atomicCommands().getFirst().watched()).hasSize(5);
    }

    @Test
    void oneCommandOnCollectionsCannotSpanPartitions() {
        connection.call("MULTI");
        connection.call("SET a v");
        connection.call("SUNION a d");
        assertThat(connection.call("EXEC")).startsWith("-CROSSSLOT ");
        assertThat(cluster.records).isEmpty();
        assertThat(connection.call("EXEC")).isEqualTo("-ERR EXEC without MULTI");
    }

    @Test
    void aCommandThatCannotBeQueuedAbortsTheTransaction() {
        connection.call("MULTI");
        assertThat(connection.call("SET k")).startsWith("-ERR wrong number");
        assertThat(connection.call("SET k v")).isEqualTo("+QUEUED");
        assertThat(connection.call("EXEC")).startsWith("-EXECABORT ");
        connection.call("MULTI");
        assertThat(connection.call("NOSUCH")).startsWith("-ERR unknown command");
        assertThat(connection.call("EXEC")).startsWith("-EXECABORT ");
        connection.call("MULTI");
        assertThat(connection.call("DBSIZE")).startsWith("-ERR DBSIZE is not possible in a transaction");
        assertThat(connection.call("EXEC")).startsWith("-EXECABORT ");
        assertThat(cluster.records).isEmpty();
    }

    @Test
    void invalidArgumentsAreReportedAtExec() {
        connection.call("MULTI");
        assertThat(connection.call("SET k v EX x")).isEqualTo("+QUEUED");
        assertThat(connection.call("SET k v")).isEqualTo("+QUEUED");
        assertThat(connection.call("EXEC")).isEqualTo("*2 -ERR value is not an integer or out of range +OK");
    }

    @Test
    void misplacedTransactionCommandsAreErrors() {
        assertThat(connection.call("DISCARD")).isEqualTo("-ERR DISCARD without MULTI");
        connection.call("MULTI");
        assertThat(connection.call("MULTI")).isEqualTo("-ERR MULTI calls can not be nested");
        assertThat(connection.call("WATCH k")).isEqualTo("-ERR WATCH inside MULTI is not allowed");
        assertThat(connection.call("UNWATCH")).isEqualTo("+QUEUED");
        assertThat(connection.call("EXEC")).isEqualTo("*1 +OK");
    }

    @Test
    void aTransactionMayHaveManyCommands() {
        connection.call("MULTI");
        IntStream.range(0, 10_000).forEach(i -> connection.call("SET {t}" + i + " v"));
        assertThat(connection.call("EXEC")).startsWith("*10000 +OK ");
        connection.call("MULTI");
        IntStream.range(0, 200).forEach(i -> connection.call("INCR {t}n"));
        assertThat(connection.call("EXEC")).startsWith("*200 :1 :2 ").endsWith(":200");
    }

    @Test
    void theOutcomeOfATransactionIsReported() {
        cluster.nextRuns.add(new RedisOutcome.Unknown());
        assertThat(together("SET k v")).isEqualTo("-UNKNOWN the write may or may not have been applied");
        cluster.nextRuns.add(new RedisOutcome.NotServed(Problem.NO_QUORUM, "two are away"));
        assertThat(together("SET k v")).isEqualTo("-NOREPLICAS two are away");
    }

    @Test
    void waitCountsTheAcknowledgementsOfWrites() {
        connection.call("SET a v");
        assertThat(connection.call("WAIT 1 0")).isEqualTo(":1");
        assertThat(cluster.writes).isEmpty();
        connection.call("SET a v");
        assertThat(connection.call("WAIT 2 1000")).isEqualTo(":2");
        assertThat(cluster.writes).hasSize(1);
        connection.call("SET a v");
        assertThat(connection.call("WAIT 9 1000")).isEqualTo(":2");
        assertThat(connection.call("WAIT 1 -1")).isEqualTo("-ERR timeout is negative");
    }
}
