package io.quorate.benchmarks.wire;

/** Receives responses, identified by request number. */
public interface ResponseListener {
    /**
     * A read or write succeeded.
     *
     * @param stamp the stamp of the value read, or {@link Content#NO_STAMP}
     */
    void done(long number, long stamp);

    /** A read found no such key. */
    void missing(long number);

    /** A request failed or has an unknown outcome. */
    void failed(long number, String error);
}
