package io.quorate.http.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Outcome;
import io.quorate.api.WriteRequest;
import io.quorate.core.scan.MergedScan;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.kv.WriteResponses;
import io.quorate.http.message.Cursors;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.Problems;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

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
    private final Consumer<Consumer<JsonGenerator>> respond;
    private int inFlight;
    private boolean ended;
    private int deleted;
    private int unknown;
    private Optional<Outcome> failure = Optional.empty();

    /**
     * @param from the lower bound of the page
     * @param respond receives the members of a successful response
     */
    PrefixDeletion(
            WorkerCalls calls, Bytes from, MergedScan page, Runnable onEnd, Consumer<Consumer<JsonGenerator>> respond) {
        this.calls = calls;
        this.from = from;
        this.remaining = new ArrayDeque<>(page.records());
        this.next = page.next();
        this.onEnd = onEnd;
        this.respond = respond;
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
        if (outcome instanceof Outcome.Applied applied) {
            deleted += applied.existed() ? 1 : 0;
        } else {
            unknown += outcome instanceof Outcome.Unknown ? 1 : 0;
            failure = failure.or(() -> Optional.of(outcome));
        }
    }

    private void respond() {
        if (failure.isPresent() && deleted == 0) {
            String outcome = unknown > 0 ? Problems.UNKNOWN : Problems.NOT_APPLIED;
            calls.exchange()
                    .with(KvHeaders.OUTCOME, outcome)
                    .reject(WriteResponses.problem(failure.get()), outcome, _ -> {});
            return;
        }
        Optional<Bytes> resumeAt = failure.isPresent() ? Optional.of(from) : next;
        respond.accept(json -> {
            json.writeNumberProperty("deleted", deleted);
            json.writeNumberProperty("unknown", unknown);
            resumeAt.ifPresent(cursor -> json.writeStringProperty("cursor", Cursors.ofNext(cursor)));
            failure.map(WriteResponses::problem)
                    .ifPresent(rejection -> json.writeStringProperty("detail", rejection.detail()));
        });
    }
}
