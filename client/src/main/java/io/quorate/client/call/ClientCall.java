package io.quorate.client.call;

import io.quorate.client.Refusal;
import io.quorate.client.protocol.Target;
import io.quorate.client.timing.Deadline;

/** One call of the public API, which may need several requests. */
interface ClientCall<T> {

    /**
     * Runs the call on the calling thread. An interrupt stops it, and the interrupt status stays set.
     *
     * @throws InterruptedException only if the call has had no effect
     */
    T run(CallRunner runner, Target key, Deadline deadline) throws InterruptedException;

    /** Returns the result for a call that was rejected before anything was sent. */
    T rejected(Refusal why);
}
