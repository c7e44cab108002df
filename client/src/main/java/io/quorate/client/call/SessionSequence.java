package io.quorate.client.call;

import io.quorate.client.protocol.SessionHeader;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * The client's side of a session on one partition: allocates sequence numbers, and tracks which writes are still
 * pending. Thread-safe.
 */
final class SessionSequence {
    /**
     * The maximum distance from the lowest pending sequence number. The cluster rewrites the session's state with every
     * write, so another session is cheaper than a larger window.
     */
    static final int MAX_WINDOW = 64;

    private final String session;
    private final long maxIdleNanos;
    private final TreeSet<Long> pending = new TreeSet<>();
    private long last;
    private long usedNanos;
    private boolean retired;

    /**
     * @param session the ID that the cluster assigned
     * @param idleMillis the time without a write after which the session expires
     * @param requestedNanos when the session was requested
     */
    SessionSequence(String session, long idleMillis, long requestedNanos) {
        this.session = session;
        this.maxIdleNanos = TimeUnit.MILLISECONDS.toNanos(idleMillis) / 2;
        this.usedNanos = requestedNanos;
    }

    /**
     * The sequence number of one write.
     *
     * @param writeId the session header that every attempt carries
     */
    record Slot(SessionSequence session, long sequence, long allocatedNanos, String writeId) {}

    /** Allocates the next sequence number; empty if the window is full or the session may have expired. */
    synchronized Optional<Slot> next(long nowNanos) {
        if (!isUsable(nowNanos)) {
            return Optional.empty();
        }
        long sequence = last + 1;
        long lowest = pending.isEmpty() ? sequence : pending.first();
        if (sequence - lowest >= MAX_WINDOW) {
            return Optional.empty();
        }
        last = sequence;
        pending.add(sequence);
        return Optional.of(new Slot(this, sequence, nowNanos, SessionHeader.of(session, sequence, lowest)));
    }

    synchronized boolean isUsable(long nowNanos) {
        return !retired && nowNanos - usedNanos < maxIdleNanos;
    }

    /** Stops allocating, because the session has expired or holds a result that a caller may still request. */
    synchronized void retire() {
        retired = true;
    }

    /**
     * Ends a write whose outcome is known.
     *
     * @param isRecorded whether it has reached the session, and so has kept it alive
     */
    synchronized void complete(Slot slot, boolean isRecorded) {
        pending.remove(slot.sequence());
        if (isRecorded) {
            usedNanos = Math.max(usedNanos, slot.allocatedNanos());
        }
    }
}
