package io.quorate.server.log;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Wakes one sleeping thread; a call that comes while it is awake is kept for its next sleep. */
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

    /** Returns whether it was called before the time was over. */
    boolean await(long millis) throws InterruptedException {
        boolean signalled = signals.tryAcquire(millis, TimeUnit.MILLISECONDS);
        signals.drainPermits();
        return signalled;
    }
}
