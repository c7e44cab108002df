package io.quorate.http.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.WriteRequest;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.Cursors;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Deletes one page of keys with concurrent single-key writes. It is not atomic, so the response has counts and a cursor
 * from which to resume. No further deletes are started after the first failure.
 */
final class PrefixDeletion {
    private static final int MAX_IN_FLIGHT = 64;

    private final WorkerCalls calls;
    private final Runnable onEnd;
    private final Deque<KeyedRecord> remaining;
    private final Bytes from;
    private final Optional<Bytes> next;
    private final Optional<String> hint;
    private int inFlight;
    private boolean ended;
    private int deleted;
    private int unknown;
    private Optional<ProblemException> failure = Optional.empty();

    /**
     * @param from the lower bound of this page
     * @param keys in ascending order
     * @param next the lower bound of the next page
     */
    PrefixDeletion(
            WorkerCalls calls,
            Bytes from,
            List<KeyedRecord> keys,
            Optional<Bytes> next,
            Optional<String> hint,
            Runnable onEnd) {
        this.calls = calls;
        this.from = from;
        this.remaining = new ArrayDeque<>(keys);
        this.next = next;
        this.hint = hint;
        this.onEnd = onEnd;
    }

    void advance() {
        while (failure.isEmpty() && inFlight < MAX_IN_FLIGHT && !remaining.isEmpty()) {
            inFlight++;
            Command delete = new Command.Delete(remaining.removeFirst().key());
            calls.write(WriteRequest.of(delete), outcome -> {
                inFlight--;
                count(outcome);
                advance();
            });
        }
        if (!ended && inFlight == 0) {
            ended = true;
            onEnd.run();
            respond();
        }
    }

    private void count(Outcome outcome) {
        switch (outcome) {
            case Outcome.Applied applied -> deleted += applied.existed() ? 1 : 0;
            case Outcome.ConditionFailed _ ->
                throw new IllegalStateException("an unconditional delete failed a condition");
            case Outcome.NotApplied(Problem problem, String detail) ->
                failure = failure.or(() -> Optional.of(ProblemException.of(problem, detail)));
            case Outcome.Unknown(String detail, boolean _) -> {
                unknown++;
                failure = failure.or(() -> Optional.of(ProblemException.of(Problem.DEADLINE, detail)));
            }
        }
    }

    private void respond() {
        if (failure.isPresent() && deleted == 0) {
            String outcome = unknown > 0 ? Problems.UNKNOWN : Problems.NOT_APPLIED;
            calls.exchange().with(KvHeaders.OUTCOME, outcome).reject(failure.get(), outcome, _ -> {});
            return;
        }
        Optional<Bytes> resumeAt = failure.isPresent() ? Optional.of(from) : next;
        calls.exchange().json(200, json -> {
            json.writeNumberProperty("deleted", deleted);
            json.writeNumberProperty("unknown", unknown);
            resumeAt.ifPresent(cursor -> json.writeStringProperty("cursor", Cursors.ofNext(cursor)));
            failure.ifPresent(rejection -> json.writeStringProperty("detail", rejection.detail()));
            hint.ifPresent(text -> json.writeStringProperty("hint", text));
        });
    }
}
