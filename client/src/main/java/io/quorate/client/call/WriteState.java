package io.quorate.client.call;

import io.quorate.client.Refusal;
import io.quorate.client.protocol.SessionHeader;
import io.quorate.client.protocol.WriteReply;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the outcome of an idempotent write across attempts. Once an attempt may have been accepted, a later rejection
 * says nothing about it, so the outcome stays unknown until a worker returns the recorded result.
 */
final class WriteState<T> {
    private final String idempotencyKey;
    private final Function<Refusal, T> notApplied;
    private final BiFunction<String, String, T> unknown;
    private @Nullable String inDoubt;
    private @Nullable Refusal last;

    /**
     * @param idempotencyKey the key or session header that every attempt carries
     * @param notApplied creates the result of a write that was definitely not applied
     * @param unknown creates the result of a write in doubt from the key and a description
     */
    WriteState(String idempotencyKey, Function<Refusal, T> notApplied, BiFunction<String, String, T> unknown) {
        this.idempotencyKey = idempotencyKey;
        this.notApplied = notApplied;
        this.unknown = unknown;
    }

    /** No worker was reached. An earlier error is retained. */
    void onNotSent(String detail) {
        last = last == null ? Refusal.unreached(detail) : last;
    }

    /** Records that an attempt may have been accepted. */
    void onInDoubt(String detail) {
        inDoubt = detail;
    }

    /** Handles a reply. Returns the result, or empty if another attempt is needed. */
    Optional<T> onReply(WriteReply<T> reply) {
        if (reply instanceof WriteReply.Final<T> done) {
            return Optional.of(done.result());
        }
        if (reply instanceof WriteReply.SessionExpired<T> expired) {
            String sentence = "The outcome of the write can no longer be determined: " + expired.detail();
            return Optional.of(unknown.apply(idempotencyKey, sentence));
        }
        if (reply instanceof WriteReply.Rejected<T> rejected) {
            last = rejected.why();
            return last.retryable() ? Optional.empty() : Optional.of(finalResult());
        }
        onInDoubt(((WriteReply.InDoubt<T>) reply).detail());
        return Optional.empty();
    }

    /** Returns the result when there are no more attempts. */
    T finalResult() {
        if (inDoubt != null) {
            return unknown.apply(idempotencyKey, unknown(inDoubt));
        }
        return notApplied.apply(last == null ? Refusal.unreached(ReadState.DEADLINE_EXPIRED) : last);
    }

    /** Returns the result of a write that was never sent. */
    T rejected(Refusal why) {
        return notApplied.apply(why);
    }

    private String unknown(String detail) {
        String since = last == null ? "" : " Another attempt: " + sentence(last.detail());
        return "It is not known whether the write was applied: " + sentence(detail) + since
                + (SessionHeader.matches(idempotencyKey)
                        ? " Within a minute, send it again with the header Quorate-Session: " + idempotencyKey
                        : " Send it again with the idempotency key " + idempotencyKey)
                + " to find out.";
    }

    /** Errors from workers end with a period, but the client's own do not. */
    private static String sentence(String detail) {
        return detail.endsWith(".") ? detail : detail + ".";
    }
}
