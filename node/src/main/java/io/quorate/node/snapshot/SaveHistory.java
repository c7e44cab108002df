package io.quorate.node.snapshot;

import io.quorate.resp.execution.Snapshots.Status;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The outcomes of a node's saves, from which follows when the next is due. Thread-safe. */
final class SaveHistory {
    private static final Duration RETRY = Duration.ofMinutes(1);

    /** An automatic save waits this many times as long as the last save took. */
    private static final int PAUSE_FACTOR = 2;

    private final InstantSource clock;
    private final LongSupplier changes;

    /** The count of changes that the file has. Below it, the file is never taken for current. */
    private long savedChanges = -1;

    private Instant lastSave;
    private Instant earliestAutomatic;
    private Optional<Instant> started = Optional.empty();
    private Optional<Duration> lastDuration = Optional.empty();
    private boolean hasFailed;
    private boolean hasFile;
    private long flushes;
    private long flushesAtStart;
    private long savedFlushes;
    private long savedKeys;
    private long saves;
    private long failures;

    /** @param changes counts the changes of keys since the start of the process */
    SaveHistory(InstantSource clock, LongSupplier changes) {
        this.clock = clock;
        this.changes = changes;
        this.lastSave = clock.instant();
        this.earliestAutomatic = lastSave;
    }

    /** Notes the file of an earlier process, which may lack its last writes. */
    synchronized void found(Instant written) {
        hasFile = true;
        lastSave = written;
    }

    /** Returns the count of the changes that a snapshot has if it is taken now. */
    synchronized long started() {
        started = Optional.of(clock.instant());
        flushesAtStart = flushes;
        return changes.getAsLong();
    }

    synchronized void progressed(long keys) {
        savedKeys = keys;
    }

    synchronized void succeeded(long changesAtStart) {
        ended(false);
        savedChanges = changesAtStart;
        savedFlushes = flushesAtStart;
        lastSave = clock.instant();
        hasFile = true;
        saves++;
    }

    synchronized void failed() {
        ended(true);
        failures++;
    }

    synchronized void cancelled() {
        started = Optional.empty();
        savedKeys = 0;
    }

    private void ended(boolean isFailure) {
        Duration took = Duration.between(started.orElseThrow(), clock.instant());
        lastDuration = Optional.of(took);
        earliestAutomatic =
                clock.instant().plus(took.multipliedBy(PAUSE_FACTOR).plus(isFailure ? RETRY : Duration.ZERO));
        hasFailed = isFailure;
        cancelled();
    }

    synchronized void flushed() {
        flushes++;
    }

    synchronized void retired() {
        hasFile = false;
    }

    synchronized boolean hasFile() {
        return hasFile;
    }

    synchronized boolean isCurrent() {
        return hasFile && changes.getAsLong() == savedChanges;
    }

    /** As in Redis, FLUSHALL replaces the file only if there are save points. */
    synchronized boolean isDue(SavePoints points) {
        Instant now = clock.instant();
        boolean isFlushed = flushes > savedFlushes && hasFile && !points.isEmpty();
        return !now.isBefore(earliestAutomatic)
                && (isFlushed
                        || (points.isEmpty() && hasFile ? SavePoints.HOURLY : points)
                                .isDue(Duration.between(lastSave, now), changes.getAsLong() - savedChanges));
    }

    /** @param isRequested whether a client's save waits or runs */
    synchronized Status status(boolean isRequested) {
        return new Status(
                changes.getAsLong() - savedChanges,
                lastSave,
                hasFailed,
                lastDuration,
                started.map(start -> Duration.between(start, clock.instant()))
                        .or(() -> Optional.of(Duration.ZERO).filter(_ -> isRequested)),
                savedKeys,
                saves,
                failures);
    }
}
