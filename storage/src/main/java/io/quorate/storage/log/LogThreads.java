package io.quorate.storage.log;

import io.quorate.platform.threads.ForegroundThread;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The log's writer threads, one for each block that may be in flight, and its maintenance thread. All sleep when idle. */
final class LogThreads {
    private static final long RETRY_MILLIS = 500;

    private final SharedLog log;
    private final List<Thread> furtherWriters;
    private final Thread writer;
    private final Thread maintainer;
    private volatile boolean closing;
    private volatile boolean writerStopped;

    LogThreads(SharedLog log) {
        this.log = log;
        Thread.Builder writers = Thread.ofPlatform().daemon().name("quorate-log-writer");
        furtherWriters = Stream.generate(() -> writers.unstarted(this::write))
                .limit(SyncDepth.MAX_DEPTH - 1)
                .toList();
        writer = writers.unstarted(this::writeAndClose);
        maintainer = Thread.ofPlatform().daemon().name("quorate-log-segments").unstarted(this::maintain);
    }

    void start() {
        furtherWriters.forEach(Thread::start);
        writer.start();
        maintainer.start();
    }

    /** Waits until all pending records are written, or writing fails, and all threads have exited. */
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
            while (!closing && !log.hasFailed()) {
                scheduling.adapt();
                if (log.writeOnce() != LogWriter.Step.WROTE) {
                    log.writerWakeup.await();
                }
            }
        } catch (Throwable e) {
            log.fail(e);
        }
        log.writerWakeup.signal(); // the next thread exits too
    }

    /** Once the other threads have exited, nothing is in flight, and this one writes the rest. */
    private void writeAndClose() {
        write();
        furtherWriters.forEach(LogThreads::join);
        try {
            while (!log.hasFailed()) {
                LogWriter.Step step = log.writeOnce();
                if (step == LogWriter.Step.IDLE) {
                    log.writeEnd();
                    return;
                }
                if (step == LogWriter.Step.STARVED && !log.writerWakeup.await(LogSettings.CLOSE_TIMEOUT_MILLIS)) {
                    throw new IOException(
                            "The log was closed before its last records were written, because the disk is full");
                }
            }
        } catch (Throwable e) {
            log.fail(e);
        }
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
