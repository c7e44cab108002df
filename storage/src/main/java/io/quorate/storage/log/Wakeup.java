package io.quorate.storage.log;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Wakes one waiting thread. A signal that arrives while the thread is running is kept for its next wait. */
final class Wakeup {
    private final Semaphore signals = new Semaphore(0);

    void signal() {
        if (signals.availablePermits() == 0) {
            signals.release();
        }
    }

    void await() {
        signals.acquireUninterruptibly();
        signals.drainPermits();
    }

    /** Returns whether a signal arrived before the timeout. */
    boolean await(long millis) throws InterruptedException {
        boolean signalled = signals.tryAcquire(millis, TimeUnit.MILLISECONDS);
        signals.drainPermits();
        return signalled;
    }
}
