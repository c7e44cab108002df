package io.quorate.client.call;

import io.quorate.client.Refusal;
import io.quorate.client.protocol.SessionHeader;
import io.quorate.client.protocol.WriteReply;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a write that is sent again under one name: once an attempt may have been taken, "not applied" speaks of
 * the later attempts alone, and only an answer of the first one's fate ends the uncertainty.
 */
final class WriteState<T> {
    private final String idempotencyKey;
    private final Function<Refusal, T> notApplied;
    private final BiFunction<String, String, T> unknown;
    private @Nullable String open;
    private @Nullable Refusal last;

    /**
     * @param idempotencyKey under which every attempt is sent
     * @param notApplied the result of a write that is in no log
     * @param unknown the result, made of the name and a sentence, of one that may be
     */
    WriteState(String idempotencyKey, Function<Refusal, T> notApplied, BiFunction<String, String, T> unknown) {
        this.idempotencyKey = idempotencyKey;
        this.notApplied = notApplied;
        this.unknown = unknown;
    }

    /** No worker was reached; the reason that an earlier one gave is kept. */
    void onNotSent(String detail) {
        last = last == null ? Refusal.unreached(detail) : last;
    }

    /** An attempt may have been taken. */
    void open(String detail) {
        open = detail;
    }

    /** Takes in an answer; answers the result if no other attempt is needed. */
    Optional<T> onReply(WriteReply<T> reply) {
        if (reply instanceof WriteReply.Final<T> decided) {
            return Optional.of(decided.result());
        }
        if (reply instanceof WriteReply.SessionExpired<T> forgotten) {
            String sentence = "It will never be known whether the write was applied: " + forgotten.detail();
            return Optional.of(unknown.apply(idempotencyKey, sentence));
        }
        if (reply instanceof WriteReply.Rejected<T> refused) {
            last = refused.why();
            return last.retryable() ? Optional.empty() : Optional.of(finalResult());
        }
        open(((WriteReply.InDoubt<T>) reply).detail());
        return Optional.empty();
    }

    /** The result when there will be no other attempt. */
    T finalResult() {
        if (open != null) {
            return unknown.apply(idempotencyKey, unknown(open));
        }
        return notApplied.apply(last == null ? Refusal.unreached("There was no time left to ask a worker.") : last);
    }

    private String unknown(String detail) {
        String since = last == null ? "" : " Another attempt: " + sentence(last.detail());
        return "It is not known whether the write was applied: " + sentence(detail) + since
                + (SessionHeader.matches(idempotencyKey)
                        ? " Within a minute, send it again with the header Quorate-Session: " + idempotencyKey
                        : " Send it again with the idempotency key " + idempotencyKey)
                + " to find out.";
    }

    /** Workers end their reasons with a full stop, and this client's own have none. */
    private static String sentence(String detail) {
        return detail.endsWith(".") ? detail : detail + ".";
    }
}
