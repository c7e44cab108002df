package io.quorate.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Problem;
import io.quorate.api.Value;
import io.quorate.client.ListOptions;
import io.quorate.client.PageResult;
import io.quorate.client.Refusal;
import io.quorate.client.RetryPolicy;
import io.quorate.client.WriteResult;
import io.quorate.client.WriteResult.Applied;
import io.quorate.client.WriteResult.NotApplied;
import io.quorate.client.WriteResult.Unknown;
import io.quorate.client.http.Address;
import io.quorate.client.http.Transport;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.http.WorkerReplies;
import io.quorate.client.protocol.Scope;
import io.quorate.client.routing.KnownWorker;
import io.quorate.client.routing.RouteTable;
import io.quorate.client.routing.Router;
import io.quorate.client.timing.Deadline;
import io.quorate.client.timing.VirtualTiming;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Retries under virtual time. */
class RetryLoopTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final int MAX_ATTEMPTS = 10;
    private static final WireReply NOT_SENT = new WireReply.NotSent("refused");
    private static final WireReply LOST = new WireReply.Lost("cut");
    private static final WireReply UNKNOWN = WorkerReplies.problem(Problem.DEADLINE, "unknown", Map.of());
    private static final WireReply APPLIED = WorkerReplies.written(201, "7-41");

    /** One request that was sent, and when. */
    private record Sent(String worker, WireRequest request, long atMillis, long timeoutMillis) {}

    private final VirtualTiming timing = new VirtualTiming();
    private final long beginNanos = timing.nanoTime();
    private final List<Sent> sent = new ArrayList<>();
    private final List<WireReply> script = new ArrayList<>();
    private Optional<RetryPolicy> policy = Optional.empty();
    private int invalidations;
    private long eachTakesMillis;
    private long attemptLimitMillis = 2_500;

    @AfterEach
    void clearInterrupt() {
        assertThat(Thread.interrupted()).isFalse();
    }

    private final class Script implements Transport {
        @Override
        public WireReply send(Address address, WireRequest request, long timeoutMillis, int maxBodyBytes)
                throws InterruptedException {
            sent.add(new Sent(address.uri().getHost(), request, nowMillis(), timeoutMillis));
            timing.pass(Math.min(timeoutMillis, eachTakesMillis));
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return script.get(Math.min(sent.size(), script.size()) - 1);
        }

        @Override
        public void close() {}
    }

    private final class ThreeWorkers implements Router {
        @Override
        public Routes routes(Deadline deadline) {
            return RouteTable.of(List.of(worker("w1"), worker("w2"), worker("w3")));
        }

        @Override
        public void invalidate() {
            invalidations++;
        }
    }

    @Test
    void onlyALargeValueExtendsTheDeadline() {
        script.add(APPLIED);
        for (int bytes : List.of(1, 9 << 20)) {
            Value value = Value.raw(Bytes.wrap(new byte[bytes]), Value.OCTET_STREAM);
            run(new RetryableWrite<>(
                    Calls.prepared(new Command.Put(KEY, value, Condition.ALWAYS, Lifetime.FOREVER)), "name"));
        }
        assertThat(sent).map(Sent::timeoutMillis).containsExactly(2_500L, 30_000L);
    }

    private static KnownWorker worker(String id) {
        return new KnownWorker(
                Optional.of(id), Address.parse("http://" + id + ":1").orElseThrow(), "");
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(timing.nanoTime() - beginNanos);
    }

    private WriteResult add(WireReply... replies) {
        script.addAll(List.of(replies));
        return run(new RetryableWrite<>(Calls.prepared(new Command.Add(KEY, 1)), "name"));
    }

    private <T> T run(Retryable<T> call) {
        ClientSettings settings = new ClientSettings(
                DEADLINE,
                Duration.ofSeconds(25),
                Duration.ofMillis(attemptLimitMillis),
                8,
                MAX_ATTEMPTS,
                1_000,
                "",
                policy);
        return new RetryLoop(new ThreeWorkers(), new Script(), timing, settings)
                .run(Scope.DEFAULT.target(KEY), call, Deadline.in(DEADLINE, timing.nanoTime()));
    }

    private List<String> workersContacted() {
        return sent.stream().map(Sent::worker).toList();
    }

    @Test
    void onlyTheBestWorkerIsContactedIfItResponds() {
        assertThat(add(APPLIED)).isInstanceOf(Applied.class);
        assertThat(workersContacted()).containsExactly("w1");
        assertThat(invalidations).isZero();
    }

    @Test
    void everyAttemptSendsTheSameRequestAndIdempotencyKey() {
        assertThat(add(LOST, UNKNOWN, WorkerReplies.problem(Problem.NO_LEADER), APPLIED))
                .isInstanceOf(Applied.class);

        assertThat(sent)
                .hasSize(4)
                .extracting(Sent::request)
                .containsOnly(sent.getFirst().request());
        assertThat(sent.getFirst().request().headers()).containsEntry("Idempotency-Key", "name");
    }

    @Test
    void connectionFailuresAreRetriedImmediatelyAndOtherFailuresWithBackoff() {
        assertThat(add(NOT_SENT, LOST, UNKNOWN, APPLIED)).isInstanceOf(Applied.class);

        assertThat(workersContacted()).containsExactly("w1", "w2", "w3", "w1");
        assertThat(sent).extracting(Sent::atMillis).containsExactly(0L, 0L, 20L, 60L);
        assertThat(invalidations).isEqualTo(3);
    }

    @Test
    void retryAfterIsHonored() {
        WireReply later = WorkerReplies.problem(Problem.OVERLOADED, "not_applied", Map.of("Retry-After", "2"));

        assertThat(add(later, APPLIED)).isInstanceOf(Applied.class);
        assertThat(sent).extracting(Sent::atMillis).containsExactly(0L, 2_010L);
    }

    @Test
    void aRetryAfterBeyondTheDeadlineFailsImmediately() {
        WireReply muchLater = WorkerReplies.problem(Problem.OVERLOADED, "not_applied", Map.of("Retry-After", "5"));

        assertThat(add(muchLater)).isEqualTo(new NotApplied(WorkerReplies.refusal(Problem.OVERLOADED)));
        assertThat(nowMillis()).isZero();
    }

    @Test
    void aWriteRejectedUntilTheDeadlineIsNotApplied() {
        eachTakesMillis = 700;

        assertThat(add(WorkerReplies.problem(Problem.NO_QUORUM)))
                .isEqualTo(new NotApplied(WorkerReplies.refusal(Problem.NO_QUORUM)));
        assertThat(nowMillis()).isBetween(4_000L, 5_000L);
    }

    @Test
    void aWriteWithOneAttemptInDoubtIsUnknownAtTheDeadline() {
        eachTakesMillis = 700;

        assertThat(add(LOST, WorkerReplies.problem(Problem.NO_QUORUM))).isInstanceOf(Unknown.class);
    }

    @Test
    void noAttemptStartsWithTooLittleTimeLeft() {
        eachTakesMillis = 4_900;
        attemptLimitMillis = 4_900;

        assertThat(add(WorkerReplies.problem(Problem.NO_QUORUM), LOST)).isInstanceOf(Unknown.class);
        assertThat(sent).extracting(Sent::timeoutMillis).containsExactly(4_900L, 90L);
        sent.clear();
        script.clear();
        eachTakesMillis = 4_941;
        attemptLimitMillis = 4_941;
        assertThat(add(WorkerReplies.problem(Problem.NO_QUORUM), LOST)).isInstanceOf(NotApplied.class);
        assertThat(sent).hasSize(1);
    }

    @Test
    void anAttemptTimeoutNeverExceedsTheRemainingTime() {
        eachTakesMillis = 60_000;

        assertThat(add(LOST)).isInstanceOf(Unknown.class);
        assertThat(sent).extracting(Sent::timeoutMillis).containsExactly(2_500L, 2_490L);
        assertThat(nowMillis()).isLessThanOrEqualTo(5_000);
    }

    @Test
    void theNumberOfAttemptsIsLimited() {
        assertThat(add(WorkerReplies.problem(Problem.NO_QUORUM))).isInstanceOf(NotApplied.class);
        assertThat(sent).hasSize(MAX_ATTEMPTS);
    }

    @Test
    void aClientThatNeverReachedANodeFailsAfterOneRound() {
        assertThat(add(NOT_SENT)).isEqualTo(new NotApplied(new Refusal("unreached", true, "refused")));
        assertThat(workersContacted()).containsExactly("w1", "w2", "w3");
        assertThat(nowMillis()).isZero();
    }

    @Test
    void aClientThatOnceReachedANodeKeepsRetrying() {
        assertThat(add(WorkerReplies.problem(Problem.NO_LEADER), NOT_SENT, NOT_SENT, NOT_SENT, NOT_SENT, APPLIED))
                .isInstanceOf(Applied.class);
    }

    @Test
    void aClientThatMayHaveReachedANodeKeepsRetrying() {
        assertThat(add(LOST, NOT_SENT, NOT_SENT, NOT_SENT, NOT_SENT, NOT_SENT, APPLIED))
                .isInstanceOf(Applied.class);
    }

    @Test
    void aResponseServedByAnotherWorkerInvalidatesTheMap() {
        add(WorkerReplies.of(201, Map.of("Quorate-Revision", "7-41", "Quorate-Served-By", "w1"), "{}"));
        assertThat(invalidations).isZero();
        sent.clear();
        script.clear();
        add(WorkerReplies.of(201, Map.of("Quorate-Revision", "7-41", "Quorate-Served-By", "w2"), "{}"));
        assertThat(invalidations).isEqualTo(1);
    }

    @Test
    void anInterruptEndsTheAttemptsAndStaysSet() {
        Thread.currentThread().interrupt();
        assertThat(add(APPLIED)).isInstanceOf(NotApplied.class);
        assertThat(sent).isEmpty();
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void anOversizedPageShrinksWithoutBackoff() {
        script.add(new WireReply.TooLarge(8_000));

        PageResult result = run((Retryable<PageResult>)
                Calls.DEFAULT.page(ListOptions.of(KEY).pageSize(10_000)).call());

        assertThat(result).isInstanceOf(PageResult.NotServed.class);
        assertThat(sent)
                .extracting(each -> each.request().target().replaceAll(".*limit=|&.*", ""))
                .containsExactly("10000", "2500", "156", "1");
        assertThat(nowMillis()).isZero();
    }

    @Test
    void aRetryPolicyReplacesTheBackoffAndCountsARoundOfConnectionFailuresOnce() {
        List<String> failures = new ArrayList<>();
        policy = Optional.of((failed, why) -> {
            failures.add(failed + " " + why.type());
            return failed < 2 ? Optional.of(Duration.ofMillis(700)) : Optional.empty();
        });

        assertThat(add(NOT_SENT)).isInstanceOf(WriteResult.NotApplied.class);

        assertThat(failures).containsExactly("1 unreached", "2 unreached");
        assertThat(sent).extracting(Sent::atMillis).containsExactly(0L, 0L, 0L, 700L, 700L, 700L);
    }

    @Test
    void aClosedClientSendsNothingMore() {
        timing.close();

        assertThat(add(LOST)).isInstanceOf(NotApplied.class);
        assertThat(sent).isEmpty();
    }
}
