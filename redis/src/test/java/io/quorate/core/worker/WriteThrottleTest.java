package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses to large writes while a store is behind. */
class WriteThrottleTest extends RedisScenario {
    private static final String LARGE = "v".repeat(100_000);
    private static final int STEP_MILLIS = 10;

    @ParameterizedTest
    @ValueSource(strings = {"w1", "w2", "w3"})
    void theBacklogOfAnyMemberDelaysLargeWritesButNotSmallOnes(String member) {
        assertThat(millisToSet(LARGE)).isZero();
        backlog(member, 64);
        run("wait 20ms", "settle");
        millisToSet("reported");

        assertThat(millisToSet(LARGE)).isBetween(250, 270);
        assertThat(millisToSet("v".repeat(1_000))).isZero();
        cluster.worker("w1")
                .act(core ->
                        assertThat(core.memory.limit(1 << 30).throttledWrites()).isOne());
    }

    @Test
    void unflushedWritesAreABacklog() {
        millisToSet(LARGE);
        cluster.worker("w1")
                .act(core -> assertThat(core.memory
                                .limit(2 * core.memory.limit(1 << 30).unflushedBytes())
                                .backlogPercent())
                        .isBetween(39, 41));

        assertThat(millisToSet(LARGE)).isBetween(20, 50);
    }

    @Test
    void theDelayIsAtMostASecond() {
        backlog("w1", 100);

        assertThat(millisToSet(LARGE)).isEqualTo(1_000);
    }

    @Test
    void aWriteIsVisibleAtOnceAndItsDelayEndsWithTheBacklog() {
        backlog("w1", 100);
        cluster.write("large", "w3", put(), TIMEOUT_NANOS);
        run("settle", "wait 100ms", "settle");
        assertThat(call(0, "EXISTS k")).contains("1");
        assertThat(cluster.result("large")).doesNotStartWith("applied");

        backlog("w1", 0);
        run("wait 4ms", "settle");

        assertThat(cluster.result("large")).startsWith("applied");
    }

    @Test
    void theResponsePrecedesTheDeadline() {
        backlog("w1", 100);
        cluster.write("large", "w3", put(), 200 * Now.NANOS_PER_MILLI);
        run("settle", "wait 100ms", "settle");

        assertThat(cluster.result("large")).startsWith("applied");
    }

    @Test
    void aDeposedLeaderRespondsAtOnce() {
        backlog("w1", 100);
        cluster.write("large", "w3", put().withAcks(WriteRequest.ALL), TIMEOUT_NANOS);
        run("settle");
        assertThat(cluster.result("large")).doesNotStartWith("applied");

        run("fence w1 term 2", "settle");

        assertThat(cluster.result("large")).startsWith("applied");
    }

    @Test
    void aStuckFollowerDelaysNoSmallWriteAndNothingOnceItIsSilent() {
        backlog("w2", 100);
        millisToSet(LARGE);
        run("wait 20ms", "settle");
        assertThat(millisToSet("v".repeat(1_000))).isZero();
        assertThat(millisToSet(LARGE)).isBetween(250, 270);

        run("cut w1 w2", "wait 2000ms", "settle");

        assertThat(millisToSet(LARGE)).isLessThanOrEqualTo(STEP_MILLIS);
    }

    @Test
    void aFollowerReportsThatItHasRecovered() {
        backlog("w2", 100);
        millisToSet(LARGE);
        run("wait 20ms", "settle");

        backlog("w2", 0);

        assertThat(millisToSet(LARGE)).isLessThanOrEqualTo(2 * STEP_MILLIS);
    }

    private static WriteRequest put() {
        return WriteRequest.of(new Command.Put(Bytes.utf8("k"), Value.json('"' + LARGE + '"')));
    }

    private void backlog(String worker, int percent) {
        cluster.worker(worker).act(core -> core.backpressure().compactionBacklog(percent));
    }

    private int millisToSet(String value) {
        send(0, "SET k " + value);
        run("settle");
        int millis = 0;
        for (; isPending() && millis < 5_000; millis += STEP_MILLIS) {
            run("wait " + STEP_MILLIS + "ms", "settle");
        }
        assertThat(replies()).contains("OK");
        return millis;
    }
}
