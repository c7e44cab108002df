package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.client.http.WorkerReplies;
import io.quorate.client.transaction.CommitResult;
import io.quorate.client.transaction.Transaction;
import io.quorate.client.transaction.TransactionResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Commits and transactions, against a scripted worker. */
@Timeout(60)
class TransactionTest {
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");
    private static final ScriptedWorker.Step FOUND = ScriptedWorker.found("w1", "1");

    private final ScriptedWorker worker = new ScriptedWorker();
    private final QuorateClient client =
            QuorateClient.builder().address(worker.address()).maxAttempts(2).build();

    TransactionTest() {
        String route = """
            {"partition":%d,"term":1,"leader":{"worker":"w1","disk":"d"},
             "configuration":{"members":[{"worker":"w1","disk":"d"}],"writeQuorum":1}}""";
        worker.serveMap("""
            {"version":1,"cluster":"c","partitions":2,"routes":{"0":%s,"1":%s},"workers":{"w1":{"http":"%s"}}}""".formatted(route.formatted(0), route.formatted(1), worker.address()));
    }

    @AfterEach
    void closeAll() {
        client.close();
        worker.close();
    }

    private static ScriptedWorker.Step problem(Problem problem) {
        return ScriptedWorker.with(problem.httpStatus(), Map.of(), WorkerReplies.problemBody(problem, "not_applied"));
    }

    private static ScriptedWorker.Step applied(String items) {
        return ScriptedWorker.with(200, Map.of("Quorate-Revision", "7-50"), "{\"items\":[" + items + "]}");
    }

    @Test
    void theCommitHasAConditionForEveryReadAndARevisionForEveryWrite() {
        worker.then(FOUND).then(problem(Problem.KEY_NOT_FOUND)).then(applied("{},{\"revision\":\"2-9\"},{}"));

        TransactionResult<Optional<String>> result = client.transact(tx -> {
            tx.update("a", Codec.LONG, old -> old.orElseThrow() + 1);
            tx.delete("b");
            assertThat(tx.get("b")).isEmpty();
            assertThat(tx.get("c")).isEmpty();
            return tx.get("a");
        });

        assertThat(result)
                .isEqualTo(new TransactionResult.Committed<>(
                        Optional.of("2"), Map.of(A, new Revision(7, 50), B, new Revision(2, 9))));
        assertThat(worker.received().getLast().header("Quorate-Session")).isNotEmpty();
        assertThat(worker.received().getLast().body()).isEqualTo("""
            {"atomic":true,"items":[{"op":"put","key":"a","value":"2","ifMatch":"\\"7-41\\""},\
            {"op":"delete","key":"b"},{"op":"get","key":"c","ifNoneMatch":"*"}]}""");
    }

    @Test
    void conflictsEndAtTheLimitOfAttempts() {
        worker.then(FOUND).then(problem(Problem.CONDITION_FAILED)).then(FOUND).then(problem(Problem.CONDITION_FAILED));

        assertThat(client.update("a", _ -> "2")).isEqualTo(new TransactionResult.Conflict<String>(2));
    }

    @Test
    void anExceptionSurfacesOnlyAfterItsReadsWereValidated() {
        worker.then(FOUND).then(FOUND).then(problem(Problem.CONDITION_FAILED));
        worker.then(FOUND).then(FOUND).then(applied("{},{}"));
        AtomicInteger runs = new AtomicInteger();

        assertThatThrownBy(() -> client.transact(tx -> readAndThrow(tx, "run " + runs.incrementAndGet())))
                .hasMessage("run 2");
        assertThat(worker.received().getLast().body()).doesNotContain("put");
    }

    @Test
    void anExceptionWhoseReadsCannotBeValidatedDoesNotSurface() {
        worker.then(FOUND).then(FOUND).then(ScriptedWorker.disconnect());

        assertThat(client.<String>transact(tx -> readAndThrow(tx, "hidden")))
                .isInstanceOf(TransactionResult.NotApplied.class);
    }

    private static String readAndThrow(Transaction tx, String message) {
        tx.put("c", tx.get("a").orElseThrow() + tx.get("b").orElseThrow());
        throw new AssertionError(message);
    }

    @Test
    void aFailedReadPreventsTheCommitEvenIfTheFunctionCatchesIt() {
        worker.then(problem(Problem.FORBIDDEN));

        assertThat(client.<Boolean>transact(tx -> {
                    assertThatThrownBy(() -> tx.get("a")).isInstanceOf(QuorateException.class);
                    tx.put("a", "1");
                    return true;
                }))
                .isInstanceOf(TransactionResult.NotApplied.class);
        assertThat(worker.received()).hasSize(1);
    }

    @Test
    void anUnknownOutcomeIsNotRunAgainAndCanBeResolved() {
        worker.then(FOUND)
                .then(ScriptedWorker.disconnect())
                .then(problem(Problem.NO_QUORUM))
                .then(applied("{}"));

        TransactionResult.Unknown<String> unknown = (TransactionResult.Unknown<String>) client.update("a", _ -> "2");

        assertThatThrownBy(unknown::orThrow).isInstanceOf(QuorateException.OutcomeUnknown.class);
        assertThat(client.commit(unknown.commands(), unknown.outcome())).isInstanceOf(CommitResult.Applied.class);
        assertThat(worker.received().stream().skip(1).map(each -> each.header("Quorate-Session")))
                .containsOnly(unknown.outcome().idempotencyKey());
    }

    @Test
    void anAtomicBatchStaysWithinOnePartition() {
        AtomicResult result = client.atomicBatch(List.of(new Command.Delete(A), new Command.Delete(Bytes.utf8("d"))));

        assertThatThrownBy(result::orThrow).hasMessageContaining("bad-request: Items 0 and 1");
        assertThat(worker.received()).isEmpty();
    }
}
