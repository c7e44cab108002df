package io.quorate.storage.log;

import java.util.concurrent.atomic.AtomicLong;

/** Counters updated by the log's threads. */
final class LogCounters {
    final AtomicLong recordsWritten = new AtomicLong();
    final AtomicLong bytesWritten = new AtomicLong();
    final AtomicLong syncs = new AtomicLong();
    final AtomicLong syncNanosTotal = new AtomicLong();
    final AtomicLong segmentsFilled = new AtomicLong();
    final AtomicLong segmentsRecycled = new AtomicLong();
    final AtomicLong preparationFailures = new AtomicLong();
    volatile boolean starved;

    /** When the running sync began; 0 if there is none. */
    volatile long syncStartNanos;

    LogStats read(long pendingBytes) {
        return new LogStats(
                recordsWritten.get(),
                bytesWritten.get(),
                syncs.get(),
                syncNanosTotal.get(),
                pendingBytes,
                segmentsFilled.get(),
                segmentsRecycled.get(),
                preparationFailures.get(),
                starved);
    }
}
