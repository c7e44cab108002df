package io.quorate.benchmarks.wire;

/** Receives responses, identified by request number. */
public interface ResponseListener {
    /**
     * A read or write succeeded.
     *
     * @param stamp the stamp of the value read, or {@link Content#NO_STAMP}, also if there is no such key
     */
    void done(long number, long stamp);

    /** A request failed or has an unknown outcome. */
    void failed(long number, String error);
}
