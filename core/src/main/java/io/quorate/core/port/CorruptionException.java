package io.quorate.core.port;

/**
 * Part of a replica's stored state is unreadable. Corrupt data is never treated as absent: it is not served until a
 * snapshot from the leader has replaced it.
 */
public final class CorruptionException extends RuntimeException {
    private final int partition;

    /** @param detail what is unreadable and why */
    public CorruptionException(int partition, String detail, Throwable cause) {
        super(detail, cause);
        this.partition = partition;
    }

    public int partition() {
        return partition;
    }
}
