package io.quorate.benchmarks.load;

/** Produces requests and receives their results. Called by one thread at a time. */
interface Workload {
    /**
     * Fills in the next request.
     *
     * @return false if there is none
     */
    boolean next(Request request);

    /** Handles a completed request; {@link Request#found} holds the result of a read. */
    void done(Request request);

    /** Handles a request that failed or has an unknown outcome. */
    void failed(Request request, String error);

    /** Whether no more requests will be produced. */
    boolean isFinished();
}
