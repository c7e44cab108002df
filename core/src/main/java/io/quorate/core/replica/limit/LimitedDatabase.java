package io.quorate.core.replica.limit;

import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.redis.SpaceUse;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.replica.table.FrozenTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one database near its limit for one term. Its size is the store's last count plus all that has been written since, which is
 * too much if keys were replaced. Only when that exceeds the limit does it flush, count again, and evict if necessary.
 */
public final class LimitedDatabase implements Evictor.Round {
    // In percent of the limit.
    private static final int EVICT_TO = 97;
    private static final int EVICT_FROM = 99;
    private static final int FULL = 100;
    private static final int WAIT_FROM = 105;
    private static final int CONSUME_UP_TO = 110;

    private static final long POLL_NANOS = 5 * Now.NANOS_PER_MILLI;
    private static final long PAUSE_NANOS = 20 * Now.NANOS_PER_MILLI;

    /** After this long without a count, writes no longer wait for one. */
    private static final long COUNT_TIMEOUT_NANOS = 2_000 * Now.NANOS_PER_MILLI;

    final SizeLimit limit;
    final Evictor evictor;
    private final Replica replica;
    private final WorkerContext context;
    private final List<Runnable> waiting = new ArrayList<>();
    private long countedBytes;
    private long averageKeyBytes;

    /** The last count of the prefix, which belongs to database 0 while it has no marker. */
    private long prefixBytes;

    private boolean isMarkedSinceFlush;

    // Since the state that was counted.
    private long addedBytes;
    private long freedBytes;
    private long changes;

    // Those of them that the count in progress includes.
    private long flushedBytes;
    private long flushedChanges;

    private @Nullable FrozenTable flush;
    private long flushNanos;
    private long notBeforeNanos;
    private boolean isCounted;
    private boolean isUncountable;
    private boolean isBusy;
    private boolean isClosed;

    LimitedDatabase(Replica replica, WorkerContext context, Locks locks, SizeLimit limit) {
        this.replica = replica;
        this.context = context;
        this.limit = limit;
        this.evictor = new Evictor(replica, context, locks, limit);
        this.notBeforeNanos = context.nanos();
    }

    private long percent(int share) {
        return limit.maxBytes() * share / FULL;
    }

    private long estimatedBytes() {
        return countedBytes + addedBytes - freedBytes;
    }

    /** Whether such a write gets an error. The consumers of a queue have a reserve, so that they can empty it. */
    public boolean refuses(SpaceUse use) {
        return use.mayAdd()
                && evictor.isExhausted()
                && countedBytes - freedBytes > percent(use == SpaceUse.CONSUMES ? CONSUME_UP_TO : FULL);
    }

    /** Whether such a write must {@link #await} a count or an eviction. */
    public boolean delays(SpaceUse use) {
        return use.mayAdd() && !isUncountable && (!isCounted || isBehind(use));
    }

    /** Whether data arrives faster than it is counted and evicted. Far above a limit that was lowered, it only has to shrink. */
    public boolean isBehind(SpaceUse use) {
        return !isUncountable
                && !refuses(use)
                && addedBytes >= freedBytes
                && estimatedBytes()
                        > percent(use == SpaceUse.CONSUMES && evictor.isExhausted() ? CONSUME_UP_TO : WAIT_FROM);
    }

    /** Whether the database has changed since it was counted, so that it may have room again. */
    public boolean hasChanged() {
        return changes > 0;
    }

    public void await(Runnable write) {
        waiting.add(write);
        wake();
    }

    int waiting() {
        return waiting.size();
    }

    /** The database takes over what its prefix holds, such as the pages of a large first value. */
    void marked() {
        isMarkedSinceFlush = true;
        countedBytes = prefixBytes;
    }

    void changed(long bytes) {
        addedBytes += bytes;
        changes++;
        wake();
    }

    private boolean needsCount() {
        return !isBusy
                && !isClosed
                && (!waiting.isEmpty()
                        || (isCounted
                                ? estimatedBytes() > percent(FULL) && (hasChanged() || !evictor.isExhausted())
                                : hasChanged()));
    }

    private void wake() {
        if (needsCount()) {
            context.wakeBy(Math.max(context.nanos(), notBeforeNanos));
        }
    }

    void tick() {
        if (needsCount() && context.nanos() >= notBeforeNanos) {
            isBusy = true;
            flushedBytes = addedBytes;
            flushedChanges = changes;
            isMarkedSinceFlush = false;
            flushNanos = context.nanos();
            flush = replica.flush();
        }
        if (flush == null) {
            wake();
        } else if (replica.table().isFlushed(flush) && !context.redis().isCounting(replica.partition)) {
            flush = null;
            replica.storeReads().countStored(this::counted);
        } else if (replica.table().isFlushed(flush) && context.nanos() - flushNanos > COUNT_TIMEOUT_NANOS) {
            flush = null;
            counted(Optional.empty());
        } else {
            context.wakeBy(context.nanos() + POLL_NANOS);
        }
    }

    private void counted(Optional<List<KeyCounts>> counts) {
        Optional<KeyCounts> own = counts.orElse(List.of()).stream()
                .filter(each -> each.database() == limit.database())
                .findFirst();
        isCounted = counts.isPresent();
        isUncountable = counts.isEmpty();
        prefixBytes = own.map(KeyCounts::bytes).orElse(0L);
        countedBytes = isMarkedSinceFlush || own.filter(KeyCounts::isMarked).isPresent() ? prefixBytes : 0;
        averageKeyBytes = countedBytes / Math.max(1, own.map(KeyCounts::keys).orElse(0L));
        addedBytes -= flushedBytes;
        changes -= flushedChanges;
        freedBytes = 0;
        if (countedBytes > percent(EVICT_FROM) && !evictor.isExhausted() && !isClosed) {
            evictor.start(this);
            release();
        } else {
            ended();
        }
    }

    @Override
    public long excessBytes() {
        return isClosed ? 0 : countedBytes - freedBytes - percent(EVICT_TO);
    }

    @Override
    public long averageKeyBytes() {
        return averageKeyBytes;
    }

    @Override
    public void freed(long bytes) {
        freedBytes += bytes;
        release();
    }

    @Override
    public void ended() {
        isBusy = false;
        notBeforeNanos = context.nanos() + (isUncountable ? COUNT_TIMEOUT_NANOS : PAUSE_NANOS);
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
