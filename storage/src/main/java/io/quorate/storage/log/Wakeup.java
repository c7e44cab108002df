package io.quorate.storage.log;

import java.util.ArrayDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Wakes the thread that has waited for the shortest time, so that no more threads take turns than the work needs. A signal
 * that finds none waiting is kept for the next wait.
 */
final class Wakeup {
    private final ArrayDeque<Semaphore> waiting = new ArrayDeque<>();
    private boolean isKept;

    void signal() {
        Semaphore latest;
        synchronized (this) {
            latest = waiting.poll();
            isKept = latest == null;
        }
        if (latest != null) {
            latest.release();
        }
    }

    void await() {
        enlist().acquireUninterruptibly();
    }

    /** Returns whether a signal arrived before the timeout. */
    boolean await(long millis) throws InterruptedException {
        Semaphore own = enlist();
        return own.tryAcquire(millis, TimeUnit.MILLISECONDS) || !withdraw(own);
    }

    private synchronized Semaphore enlist() {
        Semaphore own = new Semaphore(isKept ? 1 : 0);
        if (!isKept) {
            waiting.push(own);
        }
        isKept = false;
        return own;
    }

    private synchronized boolean withdraw(Semaphore own) {
        return waiting.remove(own);
    }
}
