package io.quorate.storage.log;

import io.quorate.platform.threads.ForegroundThread;
import java.io.IOException;

/** The log's writer thread and maintenance thread. Both sleep when idle. */
final class LogThreads {
    private static final long RETRY_MILLIS = 500;

    private final SharedLog log;
    private final Thread writer;
    private final Thread maintainer;
    private volatile boolean closing;
    private volatile boolean writerStopped;

    LogThreads(SharedLog log) {
        this.log = log;
        writer = Thread.ofPlatform().daemon().name("quorate-log-writer").unstarted(this::write);
        maintainer = Thread.ofPlatform().daemon().name("quorate-log-segments").unstarted(this::maintain);
    }

    void start() {
        writer.start();
        maintainer.start();
    }

    /** Waits until all pending records are written, or writing fails, and both threads have exited. */
    void stop() {
        closing = true;
        log.writerWakeup.signal();
        join(writer);
        writerStopped = true;
        log.maintenanceWakeup.signal();
        join(maintainer);
    }

    private void write() {
        try {
            ForegroundThread scheduling = new ForegroundThread();
            boolean more = true;
            while (more && !log.hasFailed()) {
                scheduling.adapt();
                boolean stopping = closing; // read first, so that the step sees every record appended before close
                more = switch (log.writeOnce()) {
                    case WROTE -> true;
                    case IDLE -> !stopping && awaitSignal();
                    case STARVED -> awaitSegment(stopping);
                };
            }
            if (!log.hasFailed()) {
                log.writeEnd();
            }
        } catch (Throwable e) {
            log.fail(e);
        }
    }

    private boolean awaitSignal() {
        log.writerWakeup.await();
        return true;
    }

    private boolean awaitSegment(boolean stopping) throws InterruptedException {
        if (!stopping) {
            return awaitSignal();
        }
        boolean signalled = log.writerWakeup.await(LogSettings.CLOSE_TIMEOUT_MILLIS);
        if (!signalled) {
            log.fail(new IOException(
                    "The log was closed before its last records were written, because the disk is full"));
        }
        return signalled;
    }

    private void maintain() {
        try {
            while (!writerStopped && !log.hasFailed()) {
                switch (log.maintainOnce()) {
                    case PROGRESSED -> {}
                    case IDLE -> log.maintenanceWakeup.await();
                    case BLOCKED -> log.maintenanceWakeup.await(RETRY_MILLIS);
                }
            }
        } catch (Throwable e) {
            log.fail(e);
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
