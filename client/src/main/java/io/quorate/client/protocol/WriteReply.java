package io.quorate.client.protocol;

import io.quorate.client.Refusal;
import java.util.function.Function;

/** The meaning of one response to a write. */
public sealed interface WriteReply<T> {
    /** The final outcome, which covers earlier attempts too, because the cluster has an idempotency record for it. */
    record Final<T>(T result) implements WriteReply<T> {}

    /** The outcome is unknown. */
    record InDoubt<T>(String detail) implements WriteReply<T> {}

    /** The outcome is unknown, and no retry can resolve it. */
    record SessionExpired<T>(String detail) implements WriteReply<T> {}

    /** This attempt was definitely not applied. That says nothing about other attempts. */
    record Rejected<T>(Refusal why) implements WriteReply<T> {}

    /** Converts the result of a final reply. */
    @SuppressWarnings("unchecked") // The other replies hold no result.
    default <R> WriteReply<R> map(Function<T, R> convert) {
        return this instanceof Final<T> done ? new Final<>(convert.apply(done.result())) : (WriteReply<R>) this;
    }
}
