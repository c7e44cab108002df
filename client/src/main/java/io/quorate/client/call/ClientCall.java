package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.client.Refusal;
import io.quorate.client.routing.Router;
import io.quorate.client.timing.Deadline;

/** One call of the public API, which may need several requests. */
interface ClientCall<T> {
    /** The collaborators that a call runs with. */
    record Context(RetryLoop retryLoop, SessionWrites writes, Router router) {}

    /** Runs the call on the calling thread. An interrupt stops it, and the interrupt status stays set. */
    T run(Context context, Bytes key, Deadline deadline);

    /** Returns the result for a call that was rejected before anything was sent. */
    T rejected(Refusal why);
}
