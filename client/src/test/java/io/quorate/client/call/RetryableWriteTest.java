package io.quorate.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Explanation;
import io.quorate.api.Explanation.ReplicaTimes;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.client.Refusal;
import io.quorate.client.WriteOptions;
import io.quorate.client.WriteResult;
import io.quorate.client.WriteResult.Applied;
import io.quorate.client.WriteResult.ConditionFailed;
import io.quorate.client.WriteResult.Copies;
import io.quorate.client.WriteResult.NotApplied;
import io.quorate.client.WriteResult.Unknown;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WorkerReplies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The result of a write after one or more attempts. */
class RetryableWriteTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final Revision REVISION = new Revision(7, 41);
    private static final WireReply LOST = new WireReply.Lost("the line was cut");
    private static final WireReply NOT_SENT = new WireReply.NotSent("refused");

    private static RetryableWrite<WriteResult> write(Command command) {
        return new RetryableWrite<>(Calls.prepared(command), "name");
    }

    private static RetryableWrite<WriteResult> addition() {
        return write(new Command.Add(KEY, 1));
    }

    @Test
    void anAppliedWriteHasItsRevisionSumAndReplicaCounts() {
        assertThat(addition().onReply(WorkerReplies.written(200, "7-41")))
                .contains(new Applied(REVISION, true, OptionalLong.of(42), Optional.of(new Copies(2, 3, 2))));
        assertThat(addition().onReply(WorkerReplies.written(201, "7-41")))
                .get()
                .extracting(result -> ((Applied) result).existed())
                .isEqualTo(false);
    }

    @Test
    void aDeleteReportsWhetherTheKeyExisted() {
        WireReply deleted = WorkerReplies.of(204, Map.of("Quorate-Revision", "7-41", "Quorate-Existed", "true"), "");
        WireReply nothingThere =
                WorkerReplies.of(204, Map.of("Quorate-Revision", "7-41", "Quorate-Existed", "false"), "");

        assertThat(write(new Command.Delete(KEY)).onReply(deleted))
                .contains(new Applied(REVISION, true, OptionalLong.empty(), Optional.empty()));
        assertThat(write(new Command.Delete(KEY)).onReply(nothingThere))
                .contains(new Applied(REVISION, false, OptionalLong.empty(), Optional.empty()));
    }

    @Test
    void aWriteOnTooFewReplicasIsAppliedAndReportsTheCounts() {
        WireReply few = WorkerReplies.of(504, Map.of("Quorate-Revision", "7-41", "Quorate-Outcome", "applied"), """
            {"type":"urn:quorate:problem:too-few-acks","status":504,"detail":"-","outcome":"applied",
             "retryable":false,"revision":"7-41","existed":true,"value":"42","acks":2,"replicas":3,"quorum":2}\
            """);
        assertThat(addition().onReply(few))
                .contains(new Applied(REVISION, true, OptionalLong.of(42), Optional.of(new Copies(2, 3, 2))));
    }

    @Test
    void aResentWriteIsNeverReportedAsNotApplied() {
        List<WireReply> refusals = List.of(
                WorkerReplies.problem(Problem.NO_LEADER), WorkerReplies.problem(Problem.SESSION_ENDED), NOT_SENT);
        for (WireReply refusal : refusals) {
            RetryableWrite<WriteResult> again = new RetryableWrite<>(
                            Calls.prepared(new Command.Add(KEY, 1)), "5-3-118; sequence=7; lowest=7")
                    .resent();
            WriteResult result = again.onReply(refusal).orElseGet(again::finalResult);
            assertThat(result)
                    .isInstanceOfSatisfying(
                            WriteResult.Unknown.class,
                            unknown -> assertThat(unknown.detail())
                                    .contains("the header Quorate-Session: 5-3-118; sequence=7; lowest=7"));
        }
        RetryableWrite<WriteResult> again =
                new RetryableWrite<>(Calls.prepared(new Command.Add(KEY, 1)), "name").resent();
        assertThat(again.onReply(WorkerReplies.problem(Problem.CONDITION_FAILED)))
                .contains(new ConditionFailed(Revision.NONE));
    }

    @Test
    void aSessionHeaderMarksAWriteAsResent() {
        Retryable<WriteResult> numbered = (Retryable<WriteResult>) Calls.DEFAULT
                .write(new Command.Add(KEY, 1), WriteOptions.defaults().idempotencyKey("5-3-118; sequence=7; lowest=7"))
                .call();
        assertThat(numbered.finalResult()).isInstanceOf(WriteResult.Unknown.class);
        Retryable<WriteResult> keyed = (Retryable<WriteResult>) Calls.DEFAULT
                .write(new Command.Add(KEY, 1), WriteOptions.defaults().idempotencyKey("mine"))
                .call();
        assertThat(keyed.finalResult()).isInstanceOf(NotApplied.class);
        Retryable<WriteResult> request = (Retryable<WriteResult>) Calls.DEFAULT
                .write(new Command.Add(KEY, 1), new WriteResult.Unknown("mine", "-"))
                .call();
        assertThat(request.finalResult()).isInstanceOf(WriteResult.Unknown.class);
    }

    @Test
    void aWriteWhoseSessionExpiredIsNotRetried() {
        assertThat(addition().onReply(WorkerReplies.problem(Problem.SESSION_ENDED, "unknown", Map.of())))
                .get()
                .isInstanceOfSatisfying(
                        WriteResult.Unknown.class,
                        unknown -> assertThat(unknown.detail()).contains("can no longer be determined"));
    }

    @Test
    void anExplainedWriteHasATimeline() {
        WireReply explained = WorkerReplies.of(200, Map.of("Quorate-Revision", "7-41"), """
            {"key":"k","revision":"7-41","acks":2,"replicas":3,"quorum":2,"explanation":{"takenBy":"w3",
             "leader":"w1","partition":31,"term":7,"index":41,"quorum":2,"arrivedMicros":180,"appendedMicros":190,
             "committedMicros":1930,"answeredMicros":1940,"explainedMicros":5000,"replicas":[
             {"worker":"w1","role":"leader","receivedMicros":190,"onDiskMicros":1490,"acknowledgedMicros":1490,
              "appliedMicros":1930,"committedWithoutItMicros":null},
             {"worker":"w2","role":"follower","receivedMicros":null,"onDiskMicros":null,
              "acknowledgedMicros":1930,"appliedMicros":null,"committedWithoutItMicros":null}]}}\
            """);
        OptionalLong unknown = OptionalLong.empty();
        assertThat(addition().onReply(explained).flatMap(result -> ((Applied) result).explanation()))
                .contains(new Explanation(
                        "w3",
                        "w1",
                        31,
                        REVISION,
                        2,
                        180,
                        190,
                        1_930,
                        1_940,
                        5_000,
                        List.of(
                                new ReplicaTimes("w1", at(190), at(1_490), at(1_490), at(1_930)),
                                new ReplicaTimes("w2", unknown, unknown, at(1_930), unknown))));
    }

    private static OptionalLong at(long micros) {
        return OptionalLong.of(micros);
    }

    @Test
    void aFailedConditionReportsTheCurrentRevision() {
        assertThat(addition()
                        .onReply(WorkerReplies.problem(
                                Problem.CONDITION_FAILED, "not_applied", Map.of("ETag", "\"7-41\""))))
                .contains(new ConditionFailed(REVISION));
        assertThat(addition().onReply(WorkerReplies.problem(Problem.CONDITION_FAILED)))
                .contains(new ConditionFailed(Revision.NONE));
    }

    @ParameterizedTest
    @EnumSource(names = "CONDITION_FAILED", mode = EnumSource.Mode.EXCLUDE)
    void aRejectionIsFinalUnlessItIsRetryable(Problem problem) {
        RetryableWrite<WriteResult> write = addition();
        Optional<WriteResult> result = write.onReply(WorkerReplies.problem(problem));

        NotApplied expected = new NotApplied(WorkerReplies.refusal(problem));
        assertThat(result).isEqualTo(problem.retryable() ? Optional.empty() : Optional.of(expected));
        if (problem.retryable()) {
            assertThat(write.finalResult()).isEqualTo(expected);
        }
    }

    @Test
    void aRejectionAfterAnAttemptInDoubtLeavesTheOutcomeUnknown() {
        for (WireReply open : List.of(
                LOST, new WireReply.TooLarge(5), WorkerReplies.problem(Problem.DEADLINE, "unknown", Map.of()))) {
            RetryableWrite<WriteResult> write = addition();
            assertThat(write.onReply(open)).isEmpty();
            assertThat(write.onReply(WorkerReplies.problem(Problem.NO_QUORUM))).isEmpty();
            assertThat(write.onReply(NOT_SENT)).isEmpty();
            assertThat(write.finalResult()).isInstanceOf(Unknown.class);
            assertThat(write.onReply(WorkerReplies.problem(Problem.NOT_AN_INTEGER)))
                    .get()
                    .isInstanceOf(Unknown.class);
        }
    }

    @Test
    void aRetryReturnsTheOutcomeOfAnEarlierAttempt() {
        RetryableWrite<WriteResult> applied = addition();
        applied.onReply(LOST);
        assertThat(applied.onReply(WorkerReplies.written(201, "7-41"))).get().isInstanceOf(Applied.class);

        RetryableWrite<WriteResult> failed = addition();
        failed.onReply(LOST);
        assertThat(failed.onReply(WorkerReplies.problem(Problem.CONDITION_FAILED)))
                .contains(new ConditionFailed(Revision.NONE));

        RetryableWrite<WriteResult> missing = addition();
        missing.onReply(LOST);
        assertThat(missing.onReply(WorkerReplies.problem(Problem.KEY_NOT_FOUND)))
                .contains(new NotApplied(WorkerReplies.refusal(Problem.KEY_NOT_FOUND)));
    }

    @Test
    void anUnknownOutcomeIncludesTheIdempotencyKey() {
        RetryableWrite<WriteResult> write = addition();
        write.onReply(LOST);

        assertThat(write.finalResult()).isInstanceOfSatisfying(Unknown.class, unknown -> {
            assertThat(unknown.idempotencyKey()).isEqualTo("name");
            assertThat(unknown.detail()).contains("the line was cut").contains("name");
        });
    }

    @Test
    void theReasonsOfAnUnknownWriteAreSentences() {
        RetryableWrite<WriteResult> write = addition();
        write.onReply(WorkerReplies.problem(Problem.DEADLINE, "unknown", Map.of()));
        write.onReply(NOT_SENT);

        assertThat(write.finalResult())
                .isInstanceOfSatisfying(
                        Unknown.class,
                        unknown -> assertThat(unknown.detail())
                                .contains("Because of deadline. Another attempt: refused. Send it again"));
    }

    @Test
    void aWriteThatWasNeverSentIsNotApplied() {
        RetryableWrite<WriteResult> write = addition();
        assertThat(write.onReply(NOT_SENT)).isEmpty();

        assertThat(write.finalResult()).isEqualTo(new NotApplied(new Refusal("unreached", true, "refused")));
    }

    @Test
    void aWorkersErrorIsRetainedAfterAConnectionFailure() {
        RetryableWrite<WriteResult> write = addition();
        write.onReply(WorkerReplies.problem(Problem.NO_QUORUM));
        write.onReply(NOT_SENT);

        assertThat(write.finalResult()).isEqualTo(new NotApplied(WorkerReplies.refusal(Problem.NO_QUORUM)));
    }

    @Test
    void aForeignResponseIsUnknownUnlessItIsAClientError() {
        RetryableWrite<WriteResult> gateway = addition();
        assertThat(gateway.onReply(WorkerReplies.of(502, Map.of(), "<html>"))).isEmpty();
        assertThat(gateway.finalResult()).isInstanceOf(Unknown.class);

        RetryableWrite<WriteResult> noRevision = addition();
        assertThat(noRevision.onReply(WorkerReplies.of(200, Map.of(), "{}"))).isEmpty();
        assertThat(noRevision.finalResult()).isInstanceOf(Unknown.class);

        assertThat(addition().onReply(WorkerReplies.of(403, Map.of(), "no")))
                .get()
                .isInstanceOf(NotApplied.class);
    }

    @Test
    void aProblemFromALaterReleaseIsPreserved() {
        String body =
                WorkerReplies.problemBody(Problem.NO_QUORUM, "not_applied").replace("no-quorum", "no-coffee");
        RetryableWrite<WriteResult> write = addition();

        assertThat(write.onReply(WorkerReplies.of(503, Map.of(), body))).isEmpty();
        assertThat(write.finalResult()).isInstanceOfSatisfying(NotApplied.class, result -> {
            assertThat(result.why().type()).isEqualTo("no-coffee");
            assertThat(result.why().problem()).isEmpty();
        });
    }
}
