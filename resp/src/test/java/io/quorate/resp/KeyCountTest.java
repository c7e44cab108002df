package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Problem;
import io.quorate.api.ScanOutcome;
import io.quorate.core.access.Caller;
import io.quorate.core.key.Database;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.scan.KeyCount;
import io.quorate.resp.scan.KeyCount.Count;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The sharing and rate limiting of the key count. */
class KeyCountTest {
    private static final Optional<List<Count>> ONE = Optional.of(List.of(new Count(Database.SHARDED, 1, 0)));
    private static final Optional<List<Count>> TWO = Optional.of(List.of(new Count(Database.SHARDED, 2, 0)));

    private final FakeKeyspace keyspace = new FakeKeyspace();
    private final Deque<Runnable> scans = new ArrayDeque<>();
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final List<Optional<List<Count>>> results = new ArrayList<>();
    private final GatewayClient cluster = new GatewayClient(
            keyspace,
            FakeConnection.SETTINGS,
            () -> Caller.ANONYMOUS,
            (_, step) -> timers.addLast(step),
            () -> true,
            failure -> {
                throw failure;
            });
    private long nanos;
    private final KeyCount count = new KeyCount(() -> nanos);

    private void ask() {
        count.recent(cluster, results::add);
    }

    private void answerAfter(long tookNanos) {
        nanos += tookNanos;
        while (!scans.isEmpty()) {
            scans.removeFirst().run();
        }
    }

    @Test
    void aFastCountRunsForEveryRequest() {
        keyspace.store("a", "1");
        ask();
        keyspace.store("b", "1");
        ask();
        assertThat(results).containsExactly(ONE, TWO);
    }

    @Test
    void aRequestGetsOnlyACountThatBeganAfterIt() {
        keyspace.heldScans = Optional.of(scans);
        keyspace.store("a", "1");
        ask();
        answerAfter(KeyCount.WAIT_NANOS / 2);
        ask();
        int requests = scans.size();
        keyspace.store("b", "1");
        ask();
        ask();
        assertThat(scans).hasSize(requests);
        answerAfter(1);
        assertThat(results).hasSize(4).startsWith(ONE).endsWith(TWO, TWO);
    }

    @Test
    void aCountThatNobodyWaitsForRunsATenthOfTheTime() {
        keyspace.knowsCounts = false;
        keyspace.heldScans = Optional.of(scans);
        ask();
        answerAfter(2 * KeyCount.WAIT_NANOS);
        nanos += 19 * KeyCount.WAIT_NANOS;
        ask();
        assertThat(scans).isEmpty();
        assertThat(results.getLast()).isEmpty();
        nanos += KeyCount.WAIT_NANOS;
        ask();
        assertThat(scans).isNotEmpty();
    }

    @Test
    void aFailedCountReturnsNothing() {
        keyspace.store("a", "1");
        ask();
        keyspace.nextScans.add(new ScanOutcome.NotServed(Problem.NOT_READY, "two are away"));
        ask();
        assertThat(results).containsExactly(ONE, Optional.empty());
    }

    @Test
    void aClientWaitsForALimitedTime() {
        keyspace.heldScans = Optional.of(scans);
        ask();
        timers.removeFirst().run();
        assertThat(results).containsExactly(Optional.empty());
        answerAfter(1);
        assertThat(results).hasSize(1);
    }
}
