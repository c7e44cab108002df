package io.quorate.benchmarks.load;

/** Produces requests and receives their results. Called by one thread at a time. */
interface Workload {
    /**
     * Fills in the next request.
     *
     * @return whether a request is due now
     */
    boolean next(Request request);

    /** Handles a completed request; {@link Request#found} holds the result of a read. */
    void done(Request request);

    /** Handles a request that failed or has an unknown outcome. */
    void failed(Request request, String error);

    /** Whether no more requests will be produced. */
    boolean isFinished();

    /** Whether requests follow a fixed schedule (open loop). */
    default boolean isPaced() {
        return false;
    }
}
