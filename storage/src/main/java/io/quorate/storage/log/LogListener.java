package io.quorate.storage.log;

/** Receives durability and failure notifications. Callbacks block the writers, so they must return quickly. */
public interface LogListener {
    /** All records up to {@code sequence} are durable. Called on one writer thread at a time, in increasing order. */
    void durable(long sequence);

    /**
     * The on-disk state is unknown and the log rejects all appends, so the process must exit. Called at most once, on
     * any thread.
     */
    void failed(Throwable cause);
}
