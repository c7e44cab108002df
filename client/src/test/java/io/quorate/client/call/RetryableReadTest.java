package io.quorate.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome.Served;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.ReadOptions;
import io.quorate.client.ReadResult;
import io.quorate.client.ReadResult.Found;
import io.quorate.client.ReadResult.Missing;
import io.quorate.client.ReadResult.NotServed;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WorkerReplies;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The result of a read after one or more attempts. */
class RetryableReadTest {
    private static final Map<String, String> SERVED = Map.of(
            "Quorate-Served-By", "w3",
            "Quorate-Role", "follower",
            "Quorate-Consistency", "local",
            "Quorate-Applied", "7-50");
    private static final Served BY_W3 = new Served("w3", "follower", Consistency.LOCAL, new Revision(7, 50));

    private final Retryable<ReadResult> read = (Retryable<ReadResult>)
            Calls.DEFAULT.read(Bytes.utf8("k"), ReadOptions.linearizable()).call();

    private static WireReply found(Map<String, String> more) {
        Map<String, String> headers = new HashMap<>(SERVED);
        headers.put("ETag", "\"7-41\"");
        headers.putAll(more);
        return WorkerReplies.of(200, headers, "hello");
    }

    @Test
    void aRawValueHasItsContentTypeRevisionAndTtl() {
        WireReply response = found(Map.of("Quorate-Content-Type", "text/plain", "Quorate-TTL", "1500ms"));

        assertThat(read.onReply(response))
                .contains(new Found(
                        Value.raw(Bytes.utf8("hello"), "text/plain"),
                        new Revision(7, 41),
                        Optional.of(Duration.ofMillis(1_500)),
                        BY_W3));
    }

    @Test
    void theResultReportsTheActualConsistency() {
        Map<String, String> bounded = Map.of("Quorate-Consistency", "bounded", "Quorate-Staleness", "120ms");
        assertThat(served(bounded).consistency()).isEqualTo(Consistency.BOUNDED);
        assertThat(served(bounded).stalenessMillis()).hasValue(120);
        Map<String, String> linearizable = Map.of("Quorate-Consistency", "linearizable", "Quorate-Staleness", "0ms");
        assertThat(served(linearizable).consistency()).isEqualTo(Consistency.LINEARIZABLE);
        assertThat(served(linearizable).stalenessMillis()).hasValue(0);
        assertThat(served(Map.of("Quorate-Staleness", "long")).stalenessMillis())
                .isEmpty();
        assertThat(served(Map.of("Quorate-Staleness", "long")).consistency()).isEqualTo(Consistency.LOCAL);
    }

    private Served served(Map<String, String> headers) {
        return ((Found) read.onReply(found(headers)).orElseThrow()).served();
    }

    @Test
    void aValueWithoutAContentTypeIsJson() {
        assertThat(read.onReply(found(Map.of())))
                .contains(new Found(Value.json("hello"), new Revision(7, 41), Optional.empty(), BY_W3));
    }

    @Test
    void aMissingKeyIsNotAFailure() {
        WireReply response = WorkerReplies.problem(Problem.KEY_NOT_FOUND, "not_applied", SERVED);

        assertThat(read.onReply(response)).contains(new Missing(BY_W3));
    }

    @Test
    void retryableErrorsAreRetried() {
        assertThat(read.onReply(new WireReply.NotSent("refused"))).isEmpty();
        assertThat(read.onReply(new WireReply.Lost("cut"))).isEmpty();
        assertThat(read.onReply(WorkerReplies.of(502, Map.of(), "<html>"))).isEmpty();
        assertThat(read.onReply(WorkerReplies.of(200, Map.of(), "no revision"))).isEmpty();
        assertThat(read.onReply(WorkerReplies.problem(Problem.MISDIRECTED))).isEmpty();
        assertThat(read.onReply(WorkerReplies.problem(Problem.NO_LEADER))).isEmpty();
        assertThat(read.finalResult()).isEqualTo(new NotServed(WorkerReplies.refusal(Problem.NO_LEADER)));
    }

    @Test
    void otherErrorsAreFinal() {
        assertThat(read.onReply(WorkerReplies.problem(Problem.BAD_REQUEST)))
                .contains(new NotServed(WorkerReplies.refusal(Problem.BAD_REQUEST)));
        assertThat(read.onReply(new WireReply.TooLarge(5)))
                .get()
                .extracting(result -> ((NotServed) result).why().is(Problem.VALUE_TOO_LARGE))
                .isEqualTo(true);
    }

    @Test
    void aWorkersErrorIsRetainedWhenTheDeadlineCutsAnAttemptShort() {
        read.onReply(WorkerReplies.problem(Problem.NO_LEADER, "not_applied", Map.of()));
        read.onReply(new WireReply.Lost("w1 did not respond within 700 ms"));

        assertThat(((NotServed) read.finalResult()).why().problem()).contains(Problem.NO_LEADER);
    }
}
