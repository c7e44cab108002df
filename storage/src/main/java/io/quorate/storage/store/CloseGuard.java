package io.quorate.storage.store;

import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Prevents use after close: closing waits for calls in progress and rejects later ones. Thread-safe. A thread that
 * holds a permit must not close the guard.
 */
public final class CloseGuard {
    /** Held during a call; must be closed by the thread that entered. */
    public interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private final Permit permit = lock.readLock()::unlock;
    private final String name;
    private String closedSuffix = "";

    /** @param name the guarded resource, for error messages */
    public CloseGuard(String name) {
        this.name = name;
    }

    /** Acquires a permit; throws {@link IllegalStateException} once closed. */
    public Permit enter() {
        lock.readLock().lock();
        if (!closedSuffix.isEmpty()) {
            String why = closedSuffix;
            lock.readLock().unlock();
            throw new IllegalStateException(name + " is closed" + why);
        }
        return permit;
    }

    /** Runs the call under a permit, or does nothing once closed. */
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

    /** Like {@link #ifOpen}, but never waits, so that a thread may call it for which the closing itself waits. */
    public void unlessClosing(Runnable call) {
        if (lock.readLock().tryLock()) {
            try {
                ifOpen(call);
            } finally {
                lock.readLock().unlock();
            }
        }
    }

    /** Waits for all permits to be returned, then runs {@code release}. Idempotent. */
    public void close(Runnable release) {
        close("", release);
    }

    /** Like {@link #close(Runnable)}, with a reason for the exception that later callers get. */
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
