package io.quorate.http.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Outcome;
import io.quorate.api.WriteRequest;
import io.quorate.core.scan.FanOut;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.kv.WriteResponses;
import io.quorate.http.message.Cursors;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.Problems;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/**
 * Deletes one page of keys with concurrent single-key writes. It is not atomic, so the response has counts and a cursor
 * from which to resume. No further deletes are started after the first failure.
 */
final class PrefixDeletion {
    /** The deletes in flight share a sync, so a page of the default size waits for two. */
    private static final int MAX_IN_FLIGHT = 512;

    private final WorkerCalls calls;
    private int deleted;
    private int unknown;
    private Optional<Outcome> failure = Optional.empty();

    PrefixDeletion(WorkerCalls calls) {
        this.calls = calls;
    }

    void run(List<KeyedRecord> keys, Runnable onEnd) {
        BiConsumer<KeyedRecord, Runnable> delete =
                (each, done) -> calls.write(WriteRequest.of(new Command.Delete(each.key())), outcome -> {
                    count(outcome);
                    done.run();
                });
        FanOut.run(keys.stream().takeWhile(_ -> failure.isEmpty()), MAX_IN_FLIGHT, delete, onEnd);
    }

    private void count(Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            deleted += applied.existed() ? 1 : 0;
        } else {
            unknown += outcome instanceof Outcome.Unknown ? 1 : 0;
            failure = failure.or(() -> Optional.of(outcome));
        }
    }

    /**
     * @param from the lower bound of this page
     * @param next that of the next page
     * @param respond receives the members of a successful response
     */
    void respond(Bytes from, Optional<Bytes> next, Consumer<Consumer<JsonGenerator>> respond) {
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
