package io.quorate.core.worker;

import static io.quorate.core.key.StoredText.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanRequest;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.worker.gateway.Withdrawals;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What other requests can do while long ones run. A transaction that ends with {@link #LONG} is a long request. */
class KeyLocksTest extends RedisScenario {
    private static final String LONG = ";PING";

    /** Too many keys to be locked in advance. */
    private static final String DELETE_MANY = IntStream.range(0, Budget.MAX_KEYS)
            .mapToObj(key -> " absent" + key)
            .collect(Collectors.joining("", "DEL a b", LONG));

    private int partitionLocks;

    @BeforeEach
    void tasksDoNotEnd() {
        call(1, "MSET a 1 b 1");
        cluster.worker("w1")
                .act(core -> core.attach(new RedisEnvironment() {
                    @Override
                    public boolean isLarge(AtomicCommand command) {
                        return command.commands().getLast().keyword(0).equals("PING");
                    }

                    @Override
                    public void partitionLocked() {
                        partitionLocks++;
                    }
                }));
        run("hold w1 tasks");
    }

    @Test
    void aLongReadSeesItsSnapshotAndBlocksNobody() {
        start("read", "GET a" + LONG);
        assertThat(call(1, "INCR a")).isEqualTo("2");
        endTasks();
        assertThat(replyTo("read")).isEqualTo("[1 PONG]");
    }

    @Test
    void aSnapshotHasTheUncommittedEntriesBeforeItButNoLaterOnes() {
        submit("before", "INCR a");
        submit("read", "GET a" + LONG);
        submit("after", "INCR a");
        endTasks();
        assertThat(replyTo("read")).isEqualTo("[2 PONG]");
    }

    @Test
    void aLongWriteLocksOnlyItsDestination() {
        start("copy", "COPY a b REPLACE" + LONG);
        start("destination", "INCR b");
        assertThat(call(1, "INCRBY a 10", "SET other x")).isEqualTo("11 OK");
        run("put k=1 at w2", "settle");
        assertThat(cluster.outcome("k=1")).isPresent();
        assertThat(replyTo("destination")).isEqualTo("pending");
        endTasks();
        assertThat(replyTo("destination")).isEqualTo("2");
    }

    @Test
    void aLongWriteWaitsForItsSources() {
        call(1, "SET b 2");
        start("one", "COPY a b REPLACE" + LONG);
        start("other", "COPY b a REPLACE" + LONG);
        endTasks();
        assertThat(call(1, "MGET a b")).isEqualTo("[1 1]");
        assertThat(partitionLocks).isZero();
    }

    @Test
    void aRequestThatWaitsIsNotOvertakenByLaterLongOnes() {
        start("first", "APPEND a x" + LONG);
        start("large", "SET a " + "v".repeat(1 << 20));
        start("second", "APPEND b y;STRLEN a" + LONG);
        endTasks();
        assertThat(replyTo("second")).isEqualTo("[2 1048576 PONG]");
    }

    @Test
    void writesThatWaitDoNotKeepOthersOutOfTheirGateway() {
        start("first", "INCR a" + LONG);
        for (long mebibytes = WorkerSettings.STANDARD.requestBytes() >> 20; mebibytes >= 0; mebibytes--) {
            submit("waiting", "SET a " + "v".repeat(1 << 20));
            run("settle");
        }
        assertThat(call(1, "SET b " + "v".repeat(1 << 20))).isEqualTo("OK");
    }

    @Test
    void aRequestThatWaitsIsWokenAtItsTurn() {
        start("first", "INCR a" + LONG);
        start("second", "INCR a");
        run("release w1");
        IntStream.range(0, 10).forEach(_ -> run("settle", "wait 1ms"));
        assertThat(replyTo("second")).isEqualTo("3");
    }

    @Test
    void theCommandsBehindALongOrWaitingOneLeaveItsBatch() {
        List<Long> shortened = new ArrayList<>();
        cluster.worker("w3")
                .act(core -> core.attachClients(new Withdrawals() {
                    @Override
                    public boolean withdraws(long requestId, int command) {
                        return false;
                    }

                    @Override
                    public void shortened(long requestId) {
                        shortened.add(requestId);
                    }
                }));
        start("long", "INCR a" + LONG, "INCR b");
        start("waiting", "INCR a", "INCR b");
        assertThat(shortened).hasSize(2);
        endTasks();
        assertThat(List.of(replyTo("long"), replyTo("waiting"), call(1, "GET b")))
                .containsExactly("[2 PONG]", "3", "1");
    }

    @Test
    void undeclaredKeysAreLockedAfterTheEvaluation() {
        start("delete", DELETE_MANY);
        assertThat(call(1, "SET other x", "GET a")).isEqualTo("OK 1");
        endTasks();
        assertThat(replyTo("delete")).isEqualTo("[2 PONG]");
        assertThat(partitionLocks).isZero();
    }

    @Test
    void afterAConflictTheRequestRunsAgainWithThePartitionLocked() {
        start("delete", DELETE_MANY);
        call(1, "SET absent7 x");
        endTasks();
        assertThat(replyTo("delete")).isEqualTo("[3 PONG]");
        assertThat(partitionLocks).isOne();
    }

    @Test
    void anUndeclaredKeyThatExpiresMeanwhileIsAConflict() {
        call(1, "PEXPIRE b 100");
        start("delete", DELETE_MANY);
        run("hold w1 store", "wait 200ms", "settle");
        assertThat(call(1, "GET b")).isEqualTo("nil");
        endTasks();
        assertThat(replyTo("delete")).isEqualTo("[1 PONG]");
    }

    @Test
    void aLongRequestThatMeetsALockedKeyWaitsForIt() {
        call(1, "RPUSH names a");
        start("write", "INCR a" + LONG);
        start("read", "SORT_RO names BY nosort GET *" + LONG);
        endTasks();
        assertThat(replyTo("read")).isEqualTo("[[2] PONG]");
    }

    /** The next such request would lock its keys before the first one has released its own, and so on. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSnapshotOrListingIsNotOvertakenByWritesOfUndeclaredKeys(boolean isSnapshot) {
        start("first", "INCR c" + LONG);
        if (isSnapshot) {
            start("waiting", "QUORATE.SNAPSHOT s " + prefixOf(1) + " 60000");
        } else {
            var scan = new ScanRequest(
                    0, new Database(1).prefix(), Bytes.EMPTY, 10, ScanRequest.MAX_BYTES, ScanDetail.KEYS);
            cluster.submit("waiting", "w3", new ClientRequest.Scan(scan), TIMEOUT_NANOS);
            run("settle");
        }
        start("delete", DELETE_MANY);
        run("release w1");
        for (int round = 0; round < 100 && cluster.result("waiting").equals("pending"); round++) {
            assertThat(replyTo("delete")).isEqualTo("pending");
            run("settle", "hold w1 tasks", "wait 5ms", "settle");
        }
        assertThat(cluster.result("waiting")).isNotEqualTo("pending");
        assertThat(replyTo("delete")).isEqualTo("pending");
        endTasks();
        assertThat(replyTo("delete")).isEqualTo("[2 PONG]");
    }

    @Test
    void aRetryDoesNotRunWhileItsFirstAttemptDoes() {
        start("delete", DELETE_MANY);
        run("cut w1 w3", "wait 30ms", "join w1 w3", "wait 30ms", "settle");
        endTasks();
        assertThat(replyTo("delete")).isEqualTo("[2 PONG]");
        assertThat(partitionLocks).isZero();
    }

    private void submit(String name, String... lines) {
        List<AtomicCommand> commands =
                Stream.of(lines).map(RedisScenario::atomicCommand).toList();
        var batch = new RedisBatch(0, 1, new Database(1), 1 << 20, true, commands);
        cluster.submit(name, "w3", new ClientRequest.Redis(batch), TIMEOUT_NANOS);
    }

    private void start(String name, String... lines) {
        submit(name, lines);
        run("settle", "wait 1ms", "settle");
    }

    private void endTasks() {
        run("release w1");
        IntStream.range(0, 100).forEach(_ -> run("settle", "wait 5ms"));
    }

    private String replyTo(String name) {
        return cluster.result(name).equals("pending")
                ? "pending"
                : text(((RedisOutcome.Done) ((ClientReply.Executed) cluster.response(name)).outcome()).replies());
    }
}
