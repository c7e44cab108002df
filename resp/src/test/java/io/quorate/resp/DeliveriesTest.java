package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.core.access.Caller;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.resp.execution.Call;
import io.quorate.resp.execution.Deliveries;
import io.quorate.resp.execution.PartitionQueues;
import io.quorate.resp.execution.Redelivery;
import io.quorate.resp.protocol.InlineParser;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeliveriesTest {
    private final Deque<Runnable> sweeps = new ArrayDeque<>();
    private long nanos;
    private boolean hasLeader = true;
    private final FakeWorkers workers = new FakeWorkers(Partitioner.SHA256);
    private final Redelivery redelivery = redelivery();
    private final Deliveries deliveries = new Deliveries(redelivery);

    private Redelivery redelivery() {
        workers.keyspace.held = Optional.of(sweeps);
        return new Redelivery(workers.keyspace, workers.settings("w1"), () -> nanos);
    }

    @ParameterizedTest
    @CsvSource({"200, false, true", "2000, false, false", "2000, true, false"})
    void aClosedConnectionConfirmsNoPopAfterAPause(long millis, boolean pollsFirst, boolean confirms) {
        deliveries.buffered(deliveries.begin(new Database(9), false).replied(Reply.bulk("job")));

        nanos += millis * Now.NANOS_PER_MILLI;
        write();
        if (pollsFirst) {
            redelivery.poll();
        }
        deliveries.closed();

        assertThat(redelivery.isConfirming()).isEqualTo(confirms);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "250, false", "2000, true"})
    void aClosedConnectionConfirmsNoPopDuringAFailover(long millisAfterFailover, boolean confirms) {
        run(1_000);
        deliveries.buffered(deliveries.begin(new Database(9), true).replied(Reply.bulk("job")));
        write();
        hasLeader = false;
        run(2_000);
        hasLeader = true;
        run(millisAfterFailover);

        deliveries.closed();

        assertThat(redelivery.isConfirming()).isEqualTo(confirms);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStallCastsNoDoubtOnAJobThatHasLongBeenRunning(boolean isPause) {
        deliveries.buffered(deliveries.begin(new Database(9), true).replied(Reply.bulk("job")));
        write();
        run(3_000);
        hasLeader = false;
        nanos += isPause ? 3_000 * Now.NANOS_PER_MILLI : 0;
        run(isPause ? 0 : 3_000);

        deliveries.closed();

        assertThat(redelivery.isConfirming()).isTrue();
    }

    @Test
    void aClientThatHasWaitedForALockedPartitionMayCloseAtOnce() {
        Deliveries.Delivery delivery = deliveries.begin(new Database(9), false);
        hasLeader = false;
        run(3_000);
        hasLeader = true;
        run(Redelivery.POLL_MILLIS);
        deliveries.buffered(delivery.replied(Reply.bulk("job")));
        write();

        deliveries.closed();

        assertThat(redelivery.isConfirming()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "jedis, false, 3, 0, 0, true",
        "jedis(spring-data-redis), false, 3, 0, 0, true",
        "jedis, false, 3, 2000, 1000, false",
        "jedis, false, 2000000, 2000, 0, true",
        "jedis, true, 3, 2000, 0, true",
        "'', false, 3, 0, 250, false",
        "'', false, 3, 0, 1000, true",
        "'', false, 3, 2000, 1000, false",
        "redis-py, true, 3, 0, 5000, false"
    })
    void aResetConfirmsAPopOnlyWithFurtherEvidence(
            String library, boolean blocks, int bytes, long replyMillis, long resetMillis, boolean confirms) {
        Deliveries.Delivery delivery = deliveries.begin(new Database(9), blocks);
        run(replyMillis);
        deliveries.buffered(delivery.replied(Reply.bulk("j".repeat(bytes))));
        write();
        run(resetMillis);

        deliveries.reset(Bytes.utf8(library));

        assertThat(redelivery.isConfirming()).isEqualTo(confirms);
    }

    @ParameterizedTest
    @CsvSource({"jedis, true", "'', false"})
    void aResetConfirmsNoPopIfAPauseHidesWhenTheClientLeft(String library, boolean pausesBeforeReply) {
        nanos += pausesBeforeReply ? 2_000 * Now.NANOS_PER_MILLI : 0;
        deliveries.buffered(deliveries.begin(new Database(9), false).replied(Reply.bulk("job")));
        write();
        nanos += 2_000 * Now.NANOS_PER_MILLI;

        deliveries.reset(Bytes.utf8(library));

        assertThat(redelivery.isConfirming()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"16, true, false", "20, true, true", "20, false, false"})
    void anIdleConnectionConfirmsAPopOnceTcpWouldHaveFailed(long minutes, boolean isWritten, boolean confirms) {
        deliveries.buffered(deliveries.begin(new Database(9), false).replied(Reply.bulk("job")));
        if (isWritten) {
            write();
        }
        run(minutes * 60_000);

        deliveries.tick();

        assertThat(redelivery.isConfirming()).isEqualTo(confirms);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "redis-py"})
    void aConsumerThatResetsAgainAfterTheSameElementGetsNoFurtherDuplicate(String library) {
        popAndReset(library, "a");
        popAndReset(library, "b");
        run(1_000);
        popAndReset("other", "a");
        assertThat(redelivery.isConfirming()).isFalse();

        popAndReset(library, "a");
        popAndReset(library, "c");

        assertThat(confirmed()).containsExactlyInAnyOrder("2", "4", "5");
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "3, 1"})
    void aConsumerThatResetsAfterSeveralEmptyPopsGetsNoDuplicate(int polls, int confirmed) {
        for (int poll = 0; poll < polls; poll++) {
            deliveries.begin(new Database(9), false).replied(Reply.NULL);
            deliveries.reset(Bytes.EMPTY);
        }

        popAndReset("", "a");

        assertThat(confirmed()).hasSize(confirmed);
    }

    /** Sidekiq shuffles its queues, and other consumers wait until a deadline. */
    @ParameterizedTest
    @CsvSource({"BRPOP high low 1.5, 1", "BRPOP low high 2, 1", "BRPOP high other 2, 0"})
    void aConsumerIsKnownByItsKeysInAnyOrderAndWithAnyTimeout(String secondPop, int confirmed) {
        popAndReset("", "BRPOP high low 2", "a");
        run(1_000);
        popAndReset("", secondPop, "a");

        assertThat(confirmed()).hasSize(confirmed);
    }

    @Test
    void theOldConnectionsOfARestartedMachineConfirmNothing() {
        Deliveries.Delivery blocked = deliveries.begin(new Database(9), true);
        popAndReset("redis-py", "a");
        run(1_000);
        deliveries.buffered(blocked.replied(Reply.bulk("a")));
        write();
        deliveries.reset(Bytes.utf8("redis-py"));
        run(4_000);

        assertThat(confirmed()).isEmpty();
        assertThat(sent("QUORATE.SWEEP").toList().getLast().from(4))
                .as("the open pops")
                .isEmpty();
    }

    private static Call call(String line) {
        FakeConnection connection = new FakeConnection(new FakeKeyspace());
        var shared = new PartitionQueues.Shared((_, step) -> step.run());
        var memory = FakeConnection.SETTINGS.memory().open(connection);
        var mode = new Call.Mode(
                new Database(9), Caller.ANONYMOUS, Call.Kind.WRITE, List.of(), false, Call.NEVER_CANCELLED);
        return new PartitionQueues(connection.client.gateway, shared, memory, 1, () -> {})
                .newCall(
                        0,
                        mode,
                        new Arguments(InlineParser.split(Bytes.utf8(line)).orElseThrow()));
    }

    private void popAndReset(String library, String element) {
        Deliveries connection = new Deliveries(redelivery);
        replyAndReset(connection, connection.begin(new Database(9), false), library, element);
    }

    private void popAndReset(String library, String pop, String element) {
        Deliveries connection = new Deliveries(redelivery);
        Deliveries.Delivery delivery = connection.begin(new Database(9), false);
        delivery.wrap(call(pop));
        replyAndReset(connection, delivery, library, element);
    }

    private static void replyAndReset(
            Deliveries connection, Deliveries.Delivery delivery, String library, String element) {
        connection.buffered(delivery.replied(Reply.bulk(element)));
        connection.writing();
        connection.written();
        connection.reset(Bytes.utf8(library));
        connection.abandon();
    }

    /** Returns the numbers of the pops that have been confirmed. */
    private List<String> confirmed() {
        run(1_000);
        return sent("QUORATE.CONFIRM")
                .flatMap(command -> command.from(2).stream())
                .map(Bytes::toString)
                .distinct()
                .toList();
    }

    private Stream<Arguments> sent(String name) {
        return workers.keyspace.runs.stream()
                .map(RedisBatch::command)
                .filter(command -> command.keyword(0).equals(name));
    }

    private void write() {
        deliveries.writing();
        deliveries.written();
    }

    /** Lets time pass without a pause. */
    private void run(long millis) {
        for (long passed = 0; passed < millis; passed += Redelivery.POLL_MILLIS) {
            nanos += Redelivery.POLL_MILLIS * Now.NANOS_PER_MILLI;
            redelivery.poll();
            for (int left = hasLeader ? sweeps.size() : 0; left > 0; left--) {
                sweeps.removeFirst().run();
            }
        }
    }
}
