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
class WriteState<T> extends CallState<T> {
    private final String idempotencyKey;

    private final BiFunction<String, String, T> unknown;
    private @Nullable String inDoubt;

    /**
     * @param idempotencyKey the key or session header that every attempt carries
     * @param notApplied creates the result of a write that was definitely not applied
     * @param unknown creates the result of a write in doubt from the key and a description
     */
    WriteState(String idempotencyKey, Function<Refusal, T> notApplied, BiFunction<String, String, T> unknown) {
        super(notApplied);
        this.idempotencyKey = idempotencyKey;
        this.unknown = unknown;
    }

    /** An attempt may have been accepted. */
    @Override
    void onLost(String detail) {
        inDoubt = detail;
    }

    boolean isUnknown() {
        return !isSettled && inDoubt != null;
    }

    @Override
    Optional<T> onTooLarge(int limitBytes) {
        onLost("the response to the write exceeds " + limitBytes + " bytes");
        return Optional.empty();
    }

    /** Handles a response. Returns the result, or empty if another attempt is needed. */
    Optional<T> onResponse(WriteReply<T> reply) {
        if (reply instanceof WriteReply.Final<T> done) {
            isSettled = true;
            return Optional.of(done.result());
        }
        if (reply instanceof WriteReply.SessionExpired<T> expired) {
            onLost(expired.detail());
            String sentence = "The outcome of the write can no longer be determined: " + expired.detail();
            return Optional.of(unknown.apply(idempotencyKey, sentence));
        }
        if (reply instanceof WriteReply.Rejected<T> rejected) {
            return onRejected(rejected.why());
        }
        onLost(((WriteReply.InDoubt<T>) reply).detail());
        return Optional.empty();
    }

    @Override
    public T finalResult() {
        return inDoubt == null ? super.finalResult() : unknown.apply(idempotencyKey, unknown(inDoubt));
    }

    /** A write that is sent again is in doubt from the start. */
    @Override
    public T rejected(Refusal why) {
        if (inDoubt == null) {
            return super.rejected(why);
        }
        last = why;
        return finalResult();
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
