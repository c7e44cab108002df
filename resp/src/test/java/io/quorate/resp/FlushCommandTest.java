package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.WriteRequest;
import io.quorate.core.port.AccessService;
import io.quorate.core.redis.RedisBatch;
import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.keyspace.FlushCommand;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** FLUSHALL and FLUSHDB. */
class FlushCommandTest {
    private static final List<Integer> PARTITIONS =
            IntStream.range(0, FakeKeyspace.PARTITIONS).boxed().toList();
    private static final RedisSettings ALLOWED = FakeConnection.settings(7_001, false, true, AccessService.OPEN);

    private final FakeKeyspace cluster = new FakeKeyspace();
    private final ClientRegistry registry = FakeConnection.newRegistry();
    private final FakeConnection connection = new FakeConnection(cluster, ALLOWED, registry);

    private void store(String prefix, int count) {
        for (int i = 0; i < count; i++) {
            cluster.store(prefix + i, "v");
        }
    }

    private Deque<Runnable> hold() {
        Deque<Runnable> steps = new ArrayDeque<>();
        cluster.held = Optional.of(steps);
        return steps;
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHALL", "FLUSHDB ASYNC"})
    void flushIsDisabledByDefault(String line) {
        store("k", 20);
        assertThat(new FakeConnection(cluster).call(line))
                .isEqualTo("-NOPERM " + line.split(" ", 2)[0]
                        + " is off: a worker does it when it is started with ALLOW_FLUSH=yes, which is the"
                        + " default with REDIS_PROFILE=yes");
        assertThat(cluster.records).hasSize(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHALL", "flushall async", "FLUSHALL SYNC"})
    void eachPartitionIsClearedByOneWrite(String line) {

        store("{t}", 200);
        store("k", 500);
        assertThat(connection.call(line)).isEqualTo("+OK");
        assertThat(cluster.records).isEmpty();
        assertThat(cluster.writes)
                .allMatch(WriteRequest::clears)
                .extracting(write -> cluster.partition(write.key().toString()))
                .containsExactlyInAnyOrderElementsOf(PARTITIONS);
        assertThat(connection.call("WAIT 1 0")).isEqualTo(":1");
        assertThat(connection.call(line)).isEqualTo("+OK");
    }

    @Test
    void theReplyWaitsForAllPartitions() {
        store("k", 500);
        Deque<Runnable> steps = hold();
        connection.send("FLUSHALL ASYNC");
        assertThat(steps).hasSize(FakeKeyspace.PARTITIONS);
        while (!steps.isEmpty()) {
            assertThat(connection.replies()).isEmpty();
            steps.removeLast().run();
        }
        assertThat(connection.replies()).isEqualTo("+OK");
        assertThat(cluster.records).isEmpty();
    }

    @Test
    void concurrencyAcrossPartitionsIsLimited() {
        FakeKeyspace large = new FakeKeyspace();
        large.partitions = 1_024;
        Deque<Runnable> steps = new ArrayDeque<>();
        large.held = Optional.of(steps);
        FakeConnection other = new FakeConnection(large, ALLOWED, registry);
        other.send("FLUSHALL");
        int done = 0;
        while (!steps.isEmpty()) {
            assertThat(steps).hasSizeLessThanOrEqualTo(FlushCommand.MAX_IN_FLIGHT);
            steps.removeFirst().run();
            done++;
        }
        assertThat(done).isEqualTo(1_024);
        assertThat(other.replies()).isEqualTo("+OK");
    }

    @Test
    void aFailureIsReportedWithoutRollback() {
        store("k", 500);
        cluster.nextWrites.add(new Outcome.NotApplied(Problem.NO_QUORUM, "two are away"));
        assertThat(connection.call("FLUSHALL")).isEqualTo("-NOREPLICAS two are away");
        assertThat(cluster.records).hasSizeBetween(1, 500);
        cluster.nextWrites.add(new Outcome.Unknown("nobody knows"));
        assertThat(connection.call("FLUSHALL")).isEqualTo("-UNKNOWN the write may or may not have been applied");
        assertThat(connection.call("FLUSHALL")).isEqualTo("+OK");
        assertThat(cluster.records).isEmpty();
    }

    @Test
    void unknownArgumentsAreRejected() {
        store("k", 20);
        assertThat(connection.call("FLUSHALL k1")).isEqualTo("-ERR syntax error");
        assertThat(connection.call("FLUSHDB 0")).isEqualTo("-ERR syntax error");
        assertThat(connection.call("FLUSHALL ASYNC SYNC")).isEqualTo("-ERR syntax error");
        assertThat(cluster.records).hasSize(20);
        assertThat(connection.call("COMMAND INFO flushall"))
                .isEqualTo(
                        "*1 *10 $8 flushall :-1 *1 +write :0 :0 :0 *4 +@keyspace +@write +@dangerous +@slow *0 *0 *0");
    }

    @Test
    void flushIsNotAllowedInATransaction() {
        store("{t}", 20);
        for (FakeConnection each : List.of(connection, new FakeConnection(cluster))) {
            each.call("MULTI");
            each.call("SET {t}0 w");
            assertThat(each.call("FLUSHALL"))
                    .startsWith(
                            each.equals(connection) ? "-ERR FLUSHALL is not possible in a transaction" : "-NOPERM ");
            assertThat(each.call("EXEC")).startsWith("-EXECABORT ");
        }
        assertThat(cluster.writes).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHDB", "FLUSHDB ASYNC", "FLUSHDB sync"})
    void eachLeaderFlushesItsPartOfTheDatabase(String line) {
        store("k", 500);
        assertThat(connection.call(line)).isEqualTo("+OK");
        assertThat(cluster.records).isEmpty();
        assertThat(cluster.runs).map(RedisBatch::partition).containsExactlyInAnyOrderElementsOf(PARTITIONS);
    }
}
