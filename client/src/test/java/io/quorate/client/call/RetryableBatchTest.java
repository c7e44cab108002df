package io.quorate.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.AtomicResult;
import io.quorate.client.BatchItem;
import io.quorate.client.BatchItemResult;
import io.quorate.client.ReadResult.Found;
import io.quorate.client.ReadResult.Missing;
import io.quorate.client.ReadResult.NotServed;
import io.quorate.client.Refusal;
import io.quorate.client.WriteOptions;
import io.quorate.client.WriteResult;
import io.quorate.client.WriteResult.Applied;
import io.quorate.client.WriteResult.ConditionFailed;
import io.quorate.client.WriteResult.NotApplied;
import io.quorate.client.WriteResult.Unknown;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.http.WorkerReplies;
import io.quorate.client.protocol.BatchRequests;
import io.quorate.client.protocol.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The results of a batch after one or more attempts. */
class RetryableBatchTest {
    /** The items in the response to {@link #atomic}. */
    private static final String ATOMIC_ITEMS =
            "\"items\":[{\"key\":\"k\",\"existed\":true,\"value\":\"42\"},{\"key\":\"k\",\"existed\":false}]}";

    private static final AtomicResult ATOMIC_DONE = new AtomicResult.Applied(
            new Revision(7, 41),
            List.of(
                    new AtomicResult.Done(true, OptionalLong.of(42)),
                    new AtomicResult.Done(false, OptionalLong.empty())),
            Optional.of(new WriteResult.Copies(2, 3, 2)));

    private static final long NOW_MILLIS = 1_700_000_000_000L;
    private static final Bytes KEY = Bytes.utf8("k");
    private static final BatchItem WRITE = new BatchItem.Write(new Command.Add(KEY, 1));
    private static final BatchItem READ = new BatchItem.Read(KEY);
    private static final String APPLIED =
            "{\"status\":200,\"key\":\"k\",\"outcome\":\"applied\",\"revision\":\"7-41\",\"existed\":true,\"value\":\"42\"}";
    private static final Applied DONE = new Applied(new Revision(7, 41), true, OptionalLong.of(42), Optional.empty());
    private static final WireReply LOST = new WireReply.Lost("cut");

    private static RetryableBatch batch(BatchItem... items) {
        List<BatchItem> all = List.of(items);
        return new RetryableBatch(
                BatchRequests.batch(
                        Scope.DEFAULT, all.stream().map(item -> BatchRequests.item(Scope.DEFAULT, item, false)), false),
                all,
                "name",
                () -> NOW_MILLIS);
    }

    private static WireReply items(String... items) {
        return WorkerReplies.of(200, Map.of(), "{\"items\":[" + String.join(",", items) + "]}");
    }

    private static String problem(Problem problem) {
        return WorkerReplies.problemBody(problem, "not_applied");
    }

    private static String open() {
        return WorkerReplies.problemBody(Problem.DEADLINE, "unknown");
    }

    @Test
    void everyItemHasItsResult() {
        String failed = problem(Problem.CONDITION_FAILED).replace("}", ",\"revision\":\"7-40\"}");
        String found = "{\"status\":200,\"key\":\"k\",\"value\":\"v\",\"contentType\":\"text/x\",\"revision\":\"7-41\","
                + "\"expiresMillis\":" + (NOW_MILLIS + 500) + "}";
        Optional<List<BatchItemResult>> results = batch(WRITE, WRITE, WRITE, READ, READ, READ)
                .onReply(items(
                        APPLIED,
                        failed,
                        problem(Problem.NOT_AN_INTEGER),
                        found,
                        problem(Problem.KEY_NOT_FOUND),
                        problem(Problem.VALUE_TOO_LARGE)));

        List<BatchItemResult> all = results.orElseThrow();
        assertThat(all.subList(0, 3))
                .containsExactly(
                        DONE,
                        new ConditionFailed(new Revision(7, 40)),
                        new NotApplied(WorkerReplies.refusal(Problem.NOT_AN_INTEGER)));
        assertThat(all.get(3)).isInstanceOfSatisfying(Found.class, read -> {
            assertThat(read.value()).isEqualTo(Value.raw(Bytes.utf8("v"), "text/x"));
            assertThat(read.revision()).isEqualTo(new Revision(7, 41));
            assertThat(read.timeToLive()).contains(Duration.ofMillis(500));
        });
        assertThat(all.get(4)).isInstanceOf(Missing.class);
        assertThat(all.get(5)).isEqualTo(new NotServed(WorkerReplies.refusal(Problem.VALUE_TOO_LARGE)));
    }

    @Test
    void theBatchIsResentUnchangedUntilEveryItemHasAResult() {
        RetryableBatch batch = batch(WRITE, WRITE, READ);
        WireRequest first = batch.request();
        assertThat(first.headers()).containsEntry("Idempotency-Key", "name");

        assertThat(batch.onReply(items(APPLIED, problem(Problem.NO_LEADER), problem(Problem.KEY_NOT_FOUND))))
                .isEmpty();
        assertThat(batch.onReply(items(APPLIED, open(), problem(Problem.NO_LEADER))))
                .isEmpty();
        assertThat(batch.request()).isEqualTo(first);
        assertThat(batch.onReply(items(APPLIED, APPLIED, problem(Problem.NO_LEADER))))
                .get()
                .satisfies(results -> assertThat(results.subList(0, 2)).containsExactly(DONE, DONE))
                .satisfies(results -> assertThat(results.getLast()).isInstanceOf(Missing.class));
    }

    @Test
    void aRecordedOutcomeIsUnaffectedByLaterAttempts() {
        RetryableBatch batch = batch(WRITE, WRITE);
        batch.onReply(items(APPLIED, open()));
        batch.onReply(LOST);
        batch.onReply(WorkerReplies.problem(Problem.OVERLOADED));

        List<BatchItemResult> results = batch.finalResult();
        assertThat(results.getFirst()).isEqualTo(DONE);
        assertThat(results.getLast())
                .isInstanceOfSatisfying(
                        Unknown.class,
                        unknown -> assertThat(unknown.idempotencyKey()).isEqualTo("name#1"));
    }

    @Test
    void aRejectedItemMayBeAppliedByALaterAttempt() {
        RetryableBatch batch = batch(WRITE, WRITE);
        assertThat(batch.onReply(items(problem(Problem.NOT_AN_INTEGER), open())))
                .isEmpty();
        assertThat(batch.onReply(LOST)).isEmpty();
        assertThat(batch.finalResult()).hasOnlyElementsOfType(Unknown.class);
        assertThat(batch.onReply(items(APPLIED, APPLIED))).contains(List.of(DONE, DONE));

        RetryableBatch refusedTwice = batch(WRITE, WRITE);
        refusedTwice.onReply(items(problem(Problem.NOT_AN_INTEGER), problem(Problem.NO_LEADER)));
        assertThat(refusedTwice.onReply(WorkerReplies.problem(Problem.OVERLOADED)))
                .isEmpty();
        assertThat(refusedTwice.finalResult())
                .containsExactly(
                        new NotApplied(WorkerReplies.refusal(Problem.NOT_AN_INTEGER)),
                        new NotApplied(WorkerReplies.refusal(Problem.OVERLOADED)));
    }

    @Test
    void aBatchInDoubtLeavesItsWritesUnknownAndItsReadsUnserved() {
        for (WireReply reply : List.of(
                LOST,
                new WireReply.TooLarge(5),
                WorkerReplies.problem(Problem.DEADLINE, "unknown", Map.of()),
                WorkerReplies.of(502, Map.of(), "<html>"),
                WorkerReplies.of(200, Map.of(), "{}"),
                items(APPLIED))) {
            RetryableBatch batch = batch(WRITE, READ);
            assertThat(batch.onReply(reply)).as("%s", reply).isEmpty();
            assertThat(batch.finalResult().getFirst()).as("%s", reply).isInstanceOf(Unknown.class);
            assertThat(batch.finalResult().getLast()).as("%s", reply).isInstanceOf(NotServed.class);
        }
    }

    @Test
    void aBatchRejectedAsAWholeIsNotApplied() {
        RetryableBatch refused = batch(WRITE, READ);
        Refusal why = WorkerReplies.refusal(Problem.BAD_REQUEST);
        assertThat(refused.onReply(WorkerReplies.problem(Problem.BAD_REQUEST)))
                .contains(List.of(new NotApplied(why), new NotServed(why)));

        RetryableBatch unreached = batch(WRITE, READ);
        assertThat(unreached.onReply(new WireReply.NotSent("refused"))).isEmpty();
        assertThat(unreached.finalResult())
                .containsExactly(
                        new NotApplied(Refusal.unreached("refused")), new NotServed(Refusal.unreached("refused")));
    }

    private static Retryable<AtomicResult> atomic() {
        List<Command> commands = List.of(new Command.Add(KEY, 1), new Command.Delete(KEY));
        return ((SinglePartitionBatch) Calls.DEFAULT
                        .atomicBatch(commands, WriteOptions.defaults().idempotencyKey("name"))
                        .call())
                .write();
    }

    @Test
    void anAtomicBatchHasOneResult() {
        String body = "{\"revision\":\"7-41\",\"acks\":2,\"replicas\":3,\"quorum\":2," + ATOMIC_ITEMS;
        WireReply response = WorkerReplies.of(200, Map.of("Quorate-Revision", "7-41"), body);

        assertThat(atomic().onReply(response)).contains(ATOMIC_DONE);
        String failed = problem(Problem.CONDITION_FAILED).replace("}", ",\"item\":1,\"key\":\"k\"}");
        assertThat(atomic().onReply(WorkerReplies.of(412, Map.of("ETag", "\"7-40\""), failed)))
                .contains(new AtomicResult.ConditionFailed(1, new Revision(7, 40)));
        assertThat(atomic().onReply(WorkerReplies.problem(Problem.BAD_REQUEST)))
                .contains(new AtomicResult.NotApplied(WorkerReplies.refusal(Problem.BAD_REQUEST)));
    }

    @Test
    void anAtomicBatchOnTooFewReplicasIsAppliedAndReturnsItsItems() {
        String body = "{\"type\":\"urn:quorate:problem:too-few-acks\",\"outcome\":\"applied\",\"retryable\":false,"
                + "\"revision\":\"7-41\",\"acks\":2,\"replicas\":3,\"quorum\":2,"
                + ATOMIC_ITEMS;
        assertThat(atomic().onReply(WorkerReplies.of(504, Map.of("Quorate-Revision", "7-41"), body)))
                .contains(ATOMIC_DONE);
    }

    @Test
    void anAtomicBatchMayWaitForAllReplicas() {
        List<Command> commands = List.of(new Command.Add(KEY, 1));
        Retryable<AtomicResult> batch = ((SinglePartitionBatch) Calls.DEFAULT
                        .atomicBatch(commands, WriteOptions.defaults().onAllReplicas())
                        .call())
                .write();
        assertThat(batch.request().target()).isEqualTo("/batch?w=all");
        assertThat(batch.finalResult()).isInstanceOf(AtomicResult.NotApplied.class);
        Retryable<AtomicResult> again = (Retryable<AtomicResult>) Calls.DEFAULT
                .atomicBatch(commands, new AtomicResult.Unknown("name", "-"))
                .call();
        assertThat(again.finalResult()).isInstanceOf(AtomicResult.Unknown.class);
    }

    @Test
    void aValueReadByAnAtomicBatchIsNotASum() {
        List<Command> commands = List.of(new Command.Get(KEY), new Command.Get(KEY, new Condition.Absent()));
        Retryable<AtomicResult> batch = ((SinglePartitionBatch) Calls.DEFAULT
                        .atomicBatch(commands, WriteOptions.defaults().idempotencyKey("name"))
                        .call())
                .write();
        String body = "{\"revision\":\"7-41\",\"acks\":2,\"replicas\":3,\"quorum\":2,\"items\":["
                + "{\"key\":\"k\",\"value\":\"42\",\"revision\":\"7-40\",\"existed\":true},"
                + "{\"key\":\"k\",\"existed\":false}]}";

        assertThat(batch.request().body().flatMap(Bytes::asUtf8).orElseThrow())
                .contains("{\"op\":\"get\",\"key\":\"k\"}", "{\"op\":\"get\",\"key\":\"k\",\"ifNoneMatch\":\"*\"}");
        assertThat(batch.onReply(WorkerReplies.of(200, Map.of("Quorate-Revision", "7-41"), body)))
                .get()
                .isInstanceOfSatisfying(AtomicResult.Applied.class, applied -> {
                    AtomicResult.Done read = applied.items().getFirst();
                    assertThat(read.sum()).isEmpty();
                    assertThat(read.found().orElseThrow().revision()).isEqualTo(new Revision(7, 40));
                    assertThat(applied.items().getLast()).isEqualTo(new AtomicResult.Done(false, OptionalLong.empty()));
                });
    }

    @Test
    void anAtomicBatchInDoubtIsUnknownUntilARetryReturnsItsOutcome() {
        Stream.of(LOST, WorkerReplies.of(200, Map.of("Quorate-Revision", "7-41"), "{\"items\":[]}"))
                .forEach(open -> {
                    Retryable<AtomicResult> batch = atomic();
                    assertThat(batch.onReply(open)).isEmpty();
                    assertThat(batch.onReply(WorkerReplies.problem(Problem.NO_QUORUM)))
                            .isEmpty();
                    assertThat(batch.finalResult())
                            .isInstanceOfSatisfying(
                                    AtomicResult.Unknown.class,
                                    unknown ->
                                            assertThat(unknown.idempotencyKey()).isEqualTo("name"));
                    assertThat(batch.onReply(WorkerReplies.problem(Problem.CONDITION_FAILED)))
                            .contains(new AtomicResult.ConditionFailed(0, Revision.NONE));
                });
    }
}
