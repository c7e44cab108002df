package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.client.Refusal;
import io.quorate.client.timing.Deadline;

/** A call as the caller made it, however many requests it takes. */
interface ClientCall<T> {
    /**
     * What calls are carried out with.
     *
     * @param retryLoop sends one request until it has a result
     * @param writes names writes
     */
    record Context(RetryLoop retryLoop, SessionWrites writes) {}

    /** Carries it out on the calling thread; an interrupt ends it and stays set. */
    T run(Context context, Bytes key, Deadline deadline);

    /** The result when nothing was sent, for the given reason. */
    T rejected(Refusal why);
}
