package io.quorate.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Partitioner;
import io.quorate.api.Problem;
import io.quorate.client.WriteResult;
import io.quorate.client.WriteResult.Applied;
import io.quorate.client.WriteResult.ConditionFailed;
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
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Idempotent writes through sessions. */
class SessionWritesTest {
    private static final Bytes KEY = Bytes.utf8("a/b");
    private static final WireReply LOST = new WireReply.Lost("cut");
    private static final WireReply APPLIED = WorkerReplies.written(201, "7-41");
    private static final WireReply ENDED = WorkerReplies.problem(Problem.SESSION_ENDED);
    private static final WireReply REFUSED = WorkerReplies.problem(Problem.IDEMPOTENCY_REUSED);

    private final VirtualTiming timing = new VirtualTiming();
    private final List<WireRequest> sent = new ArrayList<>();
    private final List<WireReply> script = new ArrayList<>();
    private final List<WireReply> openings = new ArrayList<>();
    private boolean hasPartitions = true;
    private Duration deadline = Duration.ofSeconds(5);
    private int opened;
    private SessionWrites writes = writes();

    private final class Script implements Transport {
        @Override
        public WireReply send(Address address, WireRequest request, long timeoutMillis, int maxBodyBytes) {
            sent.add(request);
            if (!request.target().startsWith("/sessions")) {
                return script.isEmpty() ? APPLIED : script.removeFirst();
            }
            return openings.isEmpty() ? session(++opened) : openings.removeFirst();
        }

        @Override
        public void close() {}
    }

    private final class OneWorker implements Router {
        @Override
        public Routes routes(Deadline until) {
            KnownWorker worker = new KnownWorker(
                    Optional.of("w1"), Address.parse("http://w1:1").orElseThrow(), "");
            return new RouteTable(
                    "c",
                    1,
                    hasPartitions ? 1 : 0,
                    Optional.of(Partitioner.CRC16),
                    Map.of(),
                    Map.of("w1", worker),
                    List.of());
        }
    }

    private static WireReply session(int number) {
        return WorkerReplies.of(
                201, Map.of(), "{\"session\":\"5-3-" + number + "\",\"partition\":5,\"idleMillis\":60000}");
    }

    private SessionWrites writes() {
        ClientSettings settings = new ClientSettings(
                deadline, Duration.ZERO, Duration.ofMillis(2_500), 8, 10, 1_000, "", Optional.empty());
        Router directory = new OneWorker();
        return new SessionWrites(new RetryLoop(directory, new Script(), timing, settings), directory, timing, settings);
    }

    private WriteResult add() {
        try {
            return writes.write(
                    Scope.DEFAULT.target(KEY),
                    Calls.prepared(new Command.Add(KEY, 1)),
                    Deadline.in(deadline, timing.nanoTime()));
        } catch (InterruptedException unexpected) {
            throw new AssertionError(unexpected);
        }
    }

    private List<String> names() {
        return sent.stream()
                .map(request -> request.headers().getOrDefault("Quorate-Session", request.target()))
                .toList();
    }

    @Test
    void theFirstWriteOpensASessionAndEachGetsItsOwnSequenceNumber() {
        assertThat(add()).isInstanceOf(Applied.class);
        assertThat(add()).isInstanceOf(Applied.class);

        assertThat(names())
                .containsExactly("/sessions?key=a%2Fb", "5-3-1; sequence=1; lowest=1", "5-3-1; sequence=2; lowest=2");
        assertThat(sent).allSatisfy(request -> assertThat(request.headers()).doesNotContainKey("Idempotency-Key"));
    }

    @Test
    void everyAttemptOfAWriteHasTheSameNumber() {
        script.addAll(List.of(LOST, WorkerReplies.problem(Problem.NO_LEADER), APPLIED));

        assertThat(add()).isInstanceOf(Applied.class);
        assertThat(names().subList(1, 4)).containsOnly("5-3-1; sequence=1; lowest=1");
    }

    @Test
    void aRejectedOrFailedWriteIsNoLongerPending() {
        script.addAll(List.of(REFUSED, WorkerReplies.problem(Problem.CONDITION_FAILED)));

        assertThat(add()).isInstanceOf(NotApplied.class);
        assertThat(add()).isInstanceOf(ConditionFailed.class);
        add();
        assertThat(names().getLast()).isEqualTo("5-3-1; sequence=3; lowest=3");
    }

    @Test
    void aSessionThatExpiredBeforeTheFirstAttemptIsReplaced() {
        script.addAll(List.of(APPLIED, ENDED, APPLIED));

        assertThat(add()).isInstanceOf(Applied.class);
        assertThat(add()).isInstanceOf(Applied.class);
        assertThat(names().subList(2, 5))
                .containsExactly("5-3-1; sequence=2; lowest=2", "/sessions?key=a%2Fb", "5-3-2; sequence=1; lowest=1");
    }

    @Test
    void aWriteInDoubtIsNeverResentWithAnotherId() {
        script.addAll(List.of(LOST, ENDED));

        assertThat(add()).isInstanceOf(Unknown.class);
        assertThat(sent).hasSize(3);
    }

    @Test
    void aWriteInDoubtIsUnknownOnceItsSessionExpires() {
        WireReply forgotten = WorkerReplies.problem(Problem.SESSION_ENDED, "unknown", Map.of());
        script.addAll(List.of(forgotten, ENDED));

        assertThat(add()).isInstanceOf(Unknown.class);
        assertThat(opened).isEqualTo(1);
    }

    @Test
    void aWriteWithoutASessionByTheDeadlineIsNotApplied() {
        for (int i = 0; i < 10; i++) {
            openings.add(WorkerReplies.problem(Problem.NO_LEADER));
        }

        assertThat(add()).isEqualTo(new NotApplied(WorkerReplies.refusal(Problem.NO_LEADER)));
        assertThat(names()).containsOnly("/sessions?key=a%2Fb");
    }

    @Test
    void aLostSessionRequestIsRetried() {
        openings.addAll(List.of(LOST, WorkerReplies.problem(Problem.DEADLINE, "unknown", Map.of()), session(9)));

        assertThat(add()).isInstanceOf(Applied.class);
        assertThat(names().getLast()).isEqualTo("5-3-9; sequence=1; lowest=1");
    }

    @Test
    void aWorkersErrorIsRetainedWhenOpeningASessionTimesOut() {
        openings.add(WorkerReplies.problem(Problem.NO_LEADER));
        openings.addAll(Collections.nCopies(9, LOST));

        assertThat(add()).isEqualTo(new NotApplied(WorkerReplies.refusal(Problem.NO_LEADER)));
    }

    @Test
    void aWriteTriesOnlyAFewSessions() {
        script.addAll(Collections.nCopies(5, ENDED));

        assertThat(add()).isEqualTo(new NotApplied(WorkerReplies.refusal(Problem.SESSION_ENDED)));
        assertThat(opened).isEqualTo(4);
    }

    @Test
    void anUnknownWriteRetainsItsNumberAndRetiresItsSession() {
        script.addAll(List.of(LOST, LOST, LOST, LOST, LOST, LOST, LOST, LOST, LOST, LOST));
        WriteResult unknown = add();
        assertThat(unknown)
                .isInstanceOfSatisfying(
                        Unknown.class,
                        open -> assertThat(open.idempotencyKey()).isEqualTo("5-3-1; sequence=1; lowest=1"));
        sent.clear();

        add();
        assertThat(names()).containsExactly("/sessions?key=a%2Fb", "5-3-2; sequence=1; lowest=1");
        WireRequest again = new RetryableWrite<>(
                        Calls.prepared(new Command.Add(KEY, 1)), ((Unknown) unknown).idempotencyKey())
                .request();
        assertThat(again.headers()).containsEntry("Quorate-Session", "5-3-1; sequence=1; lowest=1");
    }

    @Test
    void aSessionThatMayHaveExpiredIsNotUsed() {
        add();
        timing.pass(29_000);
        add();
        timing.pass(29_000);
        add();
        assertThat(opened).isEqualTo(1);
        timing.pass(31_000);
        add();
        assertThat(opened).isEqualTo(2);
    }

    @Test
    void withoutSessionsAWriteUsesAnIdempotencyKey() {
        hasPartitions = false;
        add();
        assertThat(sent.getLast().headers()).containsKey("Idempotency-Key").doesNotContainKey("Quorate-Session");
    }

    @Test
    void aCallThatCouldOutliveItsSessionUsesAnIdempotencyKey() {
        deadline = Duration.ofSeconds(31);
        writes = writes();

        assertThat(add()).isInstanceOf(Applied.class);
        assertThat(sent).hasSize(1);
        assertThat(sent.getLast().headers()).containsKey("Idempotency-Key");
    }
}
