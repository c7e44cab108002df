package io.quorate.server.store;

import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Lets calls into a store until it is closed, so that nothing is used after its release. Thread-safe. A call that is
 * let in must not close the gate.
 */
public final class CloseGuard {
    /** A call inside; closing it is leaving, on the thread that entered. */
    public interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private final Permit permit = lock.readLock()::unlock;
    private final String name;
    private String closedSuffix = "";

    /**
     * @param name of what is behind it, for messages
     */
    public CloseGuard(String name) {
        this.name = name;
    }

    /** Enters; throws {@link IllegalStateException} once it is shut. */
    public Permit enter() {
        lock.readLock().lock();
        if (!closedSuffix.isEmpty()) {
            String why = closedSuffix;
            lock.readLock().unlock();
            throw new IllegalStateException(name + " is closed" + why);
        }
        return permit;
    }

    /** Runs it inside; does nothing once it is closed. */
    public void ifOpen(Runnable call) {
        lock.readLock().lock();
        try {
            if (closedSuffix.isEmpty()) {
                call.run();
            }
        } finally {
            lock.readLock().unlock();
        }
    }

    /**
     * Waits until everybody has left, then runs {@code release} and lets nobody in any more. Does nothing when it was
     * closed before.
     */
    public void close(Runnable release) {
        close("", release);
    }

    /** As {@link #close(Runnable)}, with what is to be said to those who come later. */
    public void close(String reason, Runnable release) {
        lock.writeLock().lock();
        try {
            if (closedSuffix.isEmpty()) {
                closedSuffix = reason.isEmpty() ? "." : ": " + reason;
                release.run();
            }
        } finally {
            lock.writeLock().unlock();
        }
    }
}
