package io.quorate.client.call;

import io.quorate.client.WriteResult;
import io.quorate.client.protocol.SessionHeader;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * A session of one partition as this client uses it: which numbers were given to writes, and which of these have no
 * answer yet. Thread-safe.
 */
final class SessionSequence {
    /**
     * The most numbers from the lowest unanswered one on. With each write the cluster stores all that it keeps of the session,
     * so that another session is cheaper than a longer list.
     */
    static final int MAX_WINDOW = 64;

    private final String session;
    private final long maxIdleNanos;
    private final TreeSet<Long> pending = new TreeSet<>();
    private long last;
    private long usedNanos;
    private boolean retired;

    /**
     * @param session as the cluster named it
     * @param idleMillis after how long without a write it ends
     * @param requestedNanos when it was asked for
     */
    SessionSequence(String session, long idleMillis, long requestedNanos) {
        this.session = session;
        this.maxIdleNanos = TimeUnit.MILLISECONDS.toNanos(idleMillis) / 2;
        this.usedNanos = requestedNanos;
    }

    /**
     * A number for one write.
     *
     * @param writeId what every attempt of the write is named
     */
    record Slot(SessionSequence session, long sequence, long allocatedNanos, String writeId) {
        /** Takes in what came of the write; one of unknown fate may be asked for again by its name. */
        void complete(WriteResult result) {
            session.complete(this, result);
        }
    }

    /** The next number; empty when another session is needed, as this one is full or may have ended. */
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

    /** Whether the session can still give numbers. */
    synchronized boolean isUsable(long nowNanos) {
        return !retired && nowNanos - usedNanos < maxIdleNanos;
    }

    /** Gives no further numbers: the session has ended, or keeps a result that a caller may ask for. */
    synchronized void retire() {
        retired = true;
    }

    private synchronized void complete(Slot slot, WriteResult result) {
        if (result instanceof WriteResult.Unknown) {
            retire();
            return;
        }
        pending.remove(slot.sequence());
        if (!(result instanceof WriteResult.NotApplied)) {
            usedNanos = Math.max(usedNanos, slot.allocatedNanos());
        }
    }
}
