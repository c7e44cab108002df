package io.quorate.storage.log;

import io.quorate.platform.threads.ForegroundThread;
import java.io.IOException;

/** The log's writer thread and maintenance thread. Both sleep when idle. */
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

    /** Waits until all pending records are written, or writing fails, and both threads have exited. */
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
            ForegroundThread scheduling = new ForegroundThread();
            boolean more = true;
            while (more && !failure.isReported()) {
                scheduling.adapt();
                boolean stopping = closing; // read first, so that the step sees every record appended before close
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
            failure.report(new IOException(
                    "The log was closed before its last records were written, because the disk is full"));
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
