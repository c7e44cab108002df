package io.quorate.core.replica.limit;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.log.FieldTimes;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.redis.SpaceUse;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.FrozenTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one database near its limit for one term. Its size is the store's last count plus all that has been written since, which is
 * too much if keys were replaced. When that exceeds the limit, it flushes, counts again, and evicts if necessary. Below the limit it
 * does so only now and then, to keep the size that operators see current.
 */
public final class LimitedDatabase {
    // In percent of the limit.
    private static final int EVICT_TO = 97;
    private static final int FULL = 100;
    private static final int WAIT_FROM = 105;
    private static final int CONSUMERS_RESERVE = 10;
    private static final int MAX_ADDED_WHILE_SAMPLING = 25;

    private static final long POLL_NANOS = 5 * Now.NANOS_PER_MILLI;
    private static final long REFRESH_NANOS = 2_000 * Now.NANOS_PER_MILLI;

    /** How long a count for a write that would be refused waits for the {@link Cleanup}. */
    private static final long CLEANUP_TIMEOUT_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    /** After this long without a count, writes no longer wait for one. */
    private static final long COUNT_TIMEOUT_NANOS = 2_000 * Now.NANOS_PER_MILLI;

    /** Sampling a large database takes longer than a write can wait. After this long, writes continue meanwhile. */
    private static final long SAMPLING_TIMEOUT_NANOS = 2_000 * Now.NANOS_PER_MILLI;

    final SizeLimit limit;
    final Evictor evictor;
    private final Replica replica;
    private final WorkerContext context;
    private final LongSupplier logTime;
    private final Cleanup cleanup;
    private final List<Runnable> waiting = new ArrayList<>();
    private long countedBytes;

    /** The lowest count since the database has exceeded its limit, above which the reserve begins; 0 within the limit. */
    private long lowestExcessiveBytes;

    /** Whether a key or a field may have a TTL. */
    private boolean mayExpire;

    /** The log time at which the first of the waiting writes began to wait. */
    private long waitingSinceMillis;

    private long waitingSinceNanos;

    // Since the state that was counted.
    private long addedBytes;
    private long freedBytes;
    private long changes;

    // Those of them that the count in progress includes.
    private long flushedBytes;
    private long flushedChanges;

    private @Nullable FrozenTable flush;
    private long flushNanos;
    private long countedNanos;
    private long notBeforeNanos;
    private boolean isCounted;
    private boolean isUncountable;
    private boolean isBusy;
    private boolean isClosed;

    LimitedDatabase(
            Replica replica,
            WorkerContext context,
            Locks locks,
            LongSupplier logTime,
            Cleanup cleanup,
            SizeLimit limit) {
        this.logTime = logTime;
        this.cleanup = cleanup;
        this.replica = replica;
        this.context = context;
        this.limit = limit;
        this.evictor = new Evictor(replica, context, locks, this, logTime.getAsLong());
        this.notBeforeNanos = context.nanos();
    }

    private long percent(int share) {
        return limit.maxBytes() * share / FULL;
    }

    private long estimatedBytes() {
        return countedBytes + addedBytes - freedBytes;
    }

    /** The consumers of a queue have a reserve, so that they can empty it, even far above a limit that was lowered. */
    private long ceiling(SpaceUse use) {
        return use == SpaceUse.CONSUMES
                ? Math.max(percent(FULL), lowestExcessiveBytes) + percent(CONSUMERS_RESERVE)
                : percent(FULL);
    }

    /** Whether such a write gets an error, by the last count. */
    public boolean refuses(SpaceUse use) {
        return use.isLimited() && evictor.isExhausted() && countedBytes - freedBytes > ceiling(use);
    }

    /** Whether such a write must {@link #await} a count or an eviction. */
    public boolean delays(SpaceUse use) {
        return use.isLimited() && !isUncountable && (!isCounted || isBehind(use));
    }

    /** Whether data arrives faster than it is counted and evicted. Far above a limit that was lowered, it only has to shrink. */
    public boolean isBehind(SpaceUse use) {
        boolean isOverdue = isSampling() && context.nanos() - countedNanos >= SAMPLING_TIMEOUT_NANOS;
        return !isUncountable
                && !refuses(use)
                && addedBytes >= (isOverdue ? percent(MAX_ADDED_WHILE_SAMPLING) : freedBytes)
                && estimatedBytes() > Math.max(percent(WAIT_FROM), evictor.isExhausted() ? ceiling(use) : 0);
    }

    private boolean isSampling() {
        return isCounted && flush == null && isBusy && evictor.needsSample();
    }

    /** Whether another count may find room, so that a write should {@link #await} it before it is refused. */
    public boolean mayHaveRoom() {
        return changes > 0 || isCleaning(logTime.getAsLong());
    }

    private boolean isCleaning(long logTimeMillis) {
        return (mayExpire && cleanup.expedite(logTimeMillis))
                || cleanup.hasGarbage(limit.database().prefix());
    }

    public void await(Runnable write) {
        if (waiting.isEmpty()) {
            waitingSinceMillis = logTime.getAsLong();
            waitingSinceNanos = context.nanos();
        }
        waiting.add(write);
        wake();
        if (isSampling()) {
            context.wakeBy(context.nanos() + POLL_NANOS);
        }
    }

    int waiting() {
        return waiting.size();
    }

    void used(Bytes key) {
        evictor.order.used(key, logTime.getAsLong());
    }

    void written(Bytes key, Record record, long index) {
        mayExpire |= FieldTimes.dueMillis(record) != Record.NEVER;
        evictor.written(key, record, index);
    }

    void changed(long bytes) {
        addedBytes += bytes;
        changes++;
        wake();
    }

    private boolean isCountUrgent() {
        return !waiting.isEmpty()
                || (isCounted
                        ? estimatedBytes() > percent(FULL) && (changes > 0 || !evictor.isExhausted())
                        : changes > 0);
    }

    private boolean needsCount() {
        return !isBusy && !isClosed && (changes > 0 || isCountUrgent());
    }

    private long countDueNanos() {
        return notBeforeNanos + (isCountUrgent() ? 0 : REFRESH_NANOS);
    }

    private void wake() {
        if (needsCount()) {
            context.wakeBy(Math.max(context.nanos(), countDueNanos()));
        }
    }

    private boolean awaitsCleanup() {
        return !waiting.isEmpty()
                && refuses(SpaceUse.ADDS)
                && context.nanos() - waitingSinceNanos < CLEANUP_TIMEOUT_NANOS
                && isCleaning(waitingSinceMillis);
    }

    void tick() {
        if (!waiting.isEmpty() && isSampling()) {
            if (isBehind(SpaceUse.ADDS) || refuses(SpaceUse.ADDS)) {
                context.wakeBy(context.nanos() + POLL_NANOS);
            } else {
                release();
            }
        }
        if (needsCount() && context.nanos() >= countDueNanos()) {
            if (awaitsCleanup()) {
                context.wakeBy(context.nanos() + POLL_NANOS);
                return;
            }
            isBusy = true;
            flushedBytes = addedBytes;
            flushedChanges = changes;
            flushNanos = context.nanos();
            flush = replica.flush();
        }
        if (flush == null) {
            wake();
        } else if (replica.table.isFlushed(flush) && !context.redis().isCounting(replica.partition)) {
            flush = null;
            replica.storeReads.countStored(this::counted);
        } else if (replica.table.isFlushed(flush) && context.nanos() - flushNanos > COUNT_TIMEOUT_NANOS) {
            flush = null;
            counted(Optional.empty());
        } else {
            context.wakeBy(context.nanos() + POLL_NANOS);
        }
    }

    private void counted(Optional<List<KeyCounts>> counts) {
        Optional<KeyCounts> own = counts.orElse(List.of()).stream()
                .filter(each -> each.database().equals(limit.database()))
                .findFirst();
        countedNanos = context.nanos();
        isCounted = counts.isPresent();
        isUncountable = counts.isEmpty();
        countedBytes = own.map(KeyCounts::bytes).orElse(0L);
        mayExpire |= own.filter(each -> each.expiring() > 0).isPresent();
        if (countedBytes <= percent(FULL)) {
            lowestExcessiveBytes = 0;
        } else if (lowestExcessiveBytes == 0 || countedBytes < lowestExcessiveBytes) {
            lowestExcessiveBytes = countedBytes;
        }
        addedBytes -= flushedBytes;
        changes -= flushedChanges;
        freedBytes = 0;
        if (countedBytes > percent(SizeLimit.EVICT_FROM) && !evictor.isExhausted() && !isClosed) {
            evictor.start(logTime.getAsLong());
            release();
        } else {
            roundEnded();
        }
    }

    /** The estimate of the bytes that are still to be freed. */
    long excessBytes() {
        return countedBytes - freedBytes - percent(EVICT_TO);
    }

    boolean isClosed() {
        return isClosed;
    }

    void freed(long bytes) {
        freedBytes += bytes;
        // A write that would be refused has few waits, and needs one for the count after this round.
        if (!refuses(SpaceUse.ADDS)) {
            release();
        }
    }

    void roundEnded() {
        isBusy = false;
        notBeforeNanos = context.nanos() + (isUncountable ? COUNT_TIMEOUT_NANOS : 0);
        release();
        wake();
    }

    /** The term has ended, or the limit has changed. */
    void close() {
        isClosed = true;
        release();
    }

    private void release() {
        List<Runnable> writes = List.copyOf(waiting);
        waiting.clear();
        writes.forEach(Runnable::run);
    }
}
