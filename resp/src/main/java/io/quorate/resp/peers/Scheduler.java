package io.quorate.resp.peers;

/** The worker's event loop and its monotonic clock. */
public interface Scheduler {
    long nanos();

    /** Runs the step after the delay; with a delay of 0, after the work that is already queued. */
    void after(long millis, Runnable step);
}
