package io.quorate.server.log;

import java.io.IOException;

/** The two threads of a log: one writes blocks, one keeps house. Both sleep while there is nothing to do. */
final class LogThreads {
    private static final long RETRY_MILLIS = 500;

    private final SharedLog log;
    private final LogFailure failure;
    private final Wakeup writerWakeup;
    private final Wakeup maintenanceWakeup;
    private final Thread writer;
    private final Thread maintainer;
    private volatile boolean closing;
    private volatile boolean writerStopped;

    private LogThreads(SharedLog log, LogFailure failure, Wakeup writerWakeup, Wakeup maintenanceWakeup) {
        this.log = log;
        this.failure = failure;
        this.writerWakeup = writerWakeup;
        this.maintenanceWakeup = maintenanceWakeup;
        writer = Thread.ofPlatform().daemon().name("quorate-log-writer").unstarted(this::write);
        maintainer = Thread.ofPlatform().daemon().name("quorate-log-segments").unstarted(this::maintain);
    }

    static LogThreads start(SharedLog log, LogFailure failure, Wakeup writerWakeup, Wakeup maintenanceWakeup) {
        LogThreads threads = new LogThreads(log, failure, writerWakeup, maintenanceWakeup);
        threads.writer.start();
        threads.maintainer.start();
        return threads;
    }

    /** Returns when everything pending is written, or cannot be, and both threads have ended. */
    void stop() {
        closing = true;
        writerWakeup.signal();
        join(writer);
        writerStopped = true;
        maintenanceWakeup.signal();
        join(maintainer);
    }

    private void write() {
        try {
            boolean more = true;
            while (more && !failure.isReported()) {
                boolean stopping =
                        closing; // read before the step: what was appended before closing is still seen by it
                more = switch (log.writeOnce()) {
                    case WROTE -> true;
                    case IDLE -> !stopping && awaitSignal();
                    case STARVED -> awaitSegment(stopping);
                };
            }
            if (!failure.isReported()) {
                log.writeEnd();
            }
        } catch (Throwable e) {
            failure.report(e);
        }
    }

    private boolean awaitSignal() {
        writerWakeup.await();
        return true;
    }

    private boolean awaitSegment(boolean stopping) throws InterruptedException {
        if (!stopping) {
            return awaitSignal();
        }
        boolean signalled = writerWakeup.await(LogSettings.CLOSE_TIMEOUT_MILLIS);
        if (!signalled) {
            failure.report(new IOException("the log was closed while the disk had no room for its last records"));
        }
        return signalled;
    }

    private void maintain() {
        try {
            while (!writerStopped && !failure.isReported()) {
                switch (log.maintainOnce()) {
                    case PROGRESSED -> {}
                    case IDLE -> maintenanceWakeup.await();
                    case BLOCKED -> maintenanceWakeup.await(RETRY_MILLIS);
                }
            }
        } catch (Throwable e) {
            failure.report(e);
        }
    }

    private static void join(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
