package io.quorate.core.replica.index;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.resource.Backpressure;
import io.quorate.core.replica.resource.DiskSpace;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.wire.PlainChanges;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Notes the indexed keys that a replica changes, and schedules the updates of its indexes. One update runs at a time. It
 * starts when a query needs it, when enough has changed, or while an index is being built.
 */
public final class ReplicaIndexes {
    /** Without a query, changes are collected for this long, or until they have one of the sizes below. */
    private static final long DELAY_NANOS = 5_000 * Now.NANOS_PER_MILLI;

    private static final int BATCH_KEYS = 8_192;
    private static final long BATCH_BYTES = 8 << 20;

    /** Writes of indexed keys wait while this many batches do. */
    private static final int MAX_BATCHES = 4;

    /** A snapshot keeps memtables and deleted records, so it serves queries only for this long. */
    private static final long SNAPSHOT_NANOS = 5_000 * Now.NANOS_PER_MILLI;

    /** The memory of a name, without its bytes. */
    private static final int KEY_BYTES = 96;

    /** The names may use the worker's memory for transfers divided by this. Beyond that, all keys are compared. */
    private static final int MEMORY_DIVISOR = 4;

    /**
     * @param keys the changed keys that the indexes do not have yet
     * @param nanos the age of the oldest such change
     */
    public record Lag(long keys, long nanos) {
        public static final Lag NONE = new Lag(0, 0);

        public Lag plus(Lag other) {
            return new Lag(keys + other.keys, Math.max(nanos, other.nanos));
        }
    }

    private final Replica replica;
    private final WorkerContext context;
    private final Backpressure pressure;
    private final PlainChanges cursor = new PlainChanges();

    /** The keys whose changes are noted: all, from a change of the definitions until an update has read them. */
    private KeyRanges covered = KeyRanges.NONE;

    private Set<Bytes> changed = new LinkedHashSet<>();
    private long nameBytes;
    private long dataBytes;
    private boolean isIncomplete;
    private boolean isRedefined;

    /** The store may have definitions that the engine has never seen, as after a restore, so the first update reads all. */
    private boolean hasUpdated;

    private SearchEngine.Work work = SearchEngine.Work.NONE;

    /** When the oldest noted change was applied, and the oldest one in the running update. */
    private long changedNanos;

    private long runningChangedNanos;
    private long endedNanos;
    private @Nullable IndexUpdate running;

    /** The last update, while it keeps its snapshot. */
    private @Nullable IndexUpdate latest;

    /** The running queries and long requests, and the updates that they read. */
    private final Map<Object, IndexUpdate> queries = new LinkedHashMap<>();

    private boolean isReserved;

    public ReplicaIndexes(Replica replica, WorkerContext context, Backpressure pressure) {
        this.replica = replica;
        this.context = context;
        this.pressure = pressure;
    }

    /** Whether the replica has indexes, or may have. */
    public boolean isActive() {
        return !covered.isEmpty() && context.search().isPresent();
    }

    /** Has the next update read all definitions, and compare all keys with the indexes. */
    public void compareAll() {
        if (context.search().isPresent()) {
            noteTime();
            covered = KeyRanges.ALL;
            isIncomplete = true;
            changed = new LinkedHashSet<>();
            nameBytes = 0;
            context.wakeBy(context.nanos());
        }
    }

    public void applied(Entry entry) {
        if (entry.plain() == null) {
            entry.changes().forEach(this::applied);
        } else if (isActive()) {
            for (cursor.open(entry); cursor.hasNext() && cursor.next(); ) {
                if (cursor.space() == Space.KEYS) {
                    note(cursor.key(), cursor.dataBytes());
                } else if (cursor.space() == Space.PAGES) {
                    dataBytes += cursor.dataBytes();
                }
            }
        }
        if (isActive() && running == null && isDue()) {
            context.wakeBy(context.nanos());
        }
    }

    private void applied(Change change) {
        if (change instanceof Change.Put put) {
            note(put.key(), put.record().bytes());
        } else if (!isActive()) {
            return;
        } else if (change instanceof Change.Clear(KeyRanges keys)) {
            if (!keys.complement().union(covered.complement()).equals(KeyRanges.ALL)) {
                compareAll();
            }
        } else if (change instanceof Change.PutPage page) {
            dataBytes += page.record().bytes();
        } else {
            change.clientKey().ifPresent(key -> note(key, 0));
        }
    }

    private void note(Bytes key, long bytes) {
        if (InternalRecord.INDEXES.is(key)) {
            noteTime();
            isRedefined = true;
            covered = KeyRanges.ALL;
        }
        if (!isIncomplete && covers(key) && !changed.contains(key)) {
            noteTime();
            changed.add(key.compact());
            nameBytes += KEY_BYTES + (long) key.length();
            dataBytes += bytes;
            if (nameBytes > maxNameBytes()) {
                compareAll();
            }
        }
    }

    private long maxNameBytes() {
        return context.settings.transferBytes() / MEMORY_DIVISOR;
    }

    private void noteTime() {
        if (!hasChanges()) {
            changedNanos = context.nanos();
            dataBytes = 0;
            context.wakeBy(changedNanos + DELAY_NANOS);
        }
    }

    public boolean covers(Bytes storedKey) {
        return isActive() && covered.contains(storedKey);
    }

    private boolean hasChanges() {
        return isIncomplete || isRedefined || !changed.isEmpty();
    }

    private boolean hasBatches(int count) {
        return !changed.isEmpty()
                && (changed.size() >= count * BATCH_KEYS
                        || dataBytes >= count * BATCH_BYTES
                        || nameBytes >= count * maxNameBytes() / (2 * MAX_BATCHES));
    }

    /** Whether writes of covered keys should wait for the running update. */
    public boolean isBehind() {
        return running != null && hasBatches(MAX_BATCHES);
    }

    public boolean isBuilding() {
        return work == SearchEngine.Work.NOW;
    }

    public boolean isUpdating() {
        return running != null;
    }

    /** While it is set, no update starts by itself, because queries wait for one at a later entry. */
    public void reserve(boolean reserves) {
        isReserved = reserves;
    }

    /** Returns the last update if it equals the applied state until that log time. */
    public Optional<IndexUpdate> current(long logTimeMillis) {
        boolean isOutdated = hasChanges() && context.rules.enforces(Rule.SEARCH_SEES_CHANGES);
        return latest == null || isOutdated || expiresBy(logTimeMillis) ? Optional.empty() : Optional.of(latest);
    }

    /** Whether a key or field of the last update is known to expire by that log time. */
    public boolean expiresBy(long logTimeMillis) {
        return latest != null
                && latest.view().orElseThrow().expiresMillis() <= logTimeMillis
                && context.rules.enforces(Rule.SEARCH_SEES_EXPIRY);
    }

    /** Starts an update to the applied state. None may be running. */
    public void update() {
        retire();
        var changes = new SearchEngine.Changes(
                changed, isIncomplete || !hasUpdated, pressure.diskSpace() == DiskSpace.SUFFICIENT);
        runningChangedNanos = hasChanges() ? changedNanos : context.nanos();
        changed = new LinkedHashSet<>();
        nameBytes = 0;
        isIncomplete = false;
        isRedefined = false;
        hasUpdated = true;
        replica.flush(() -> {
            running = new IndexUpdate(context.search().orElseThrow(), replica, changes, context.nanos());
            replica.store.submit(new Effect.RunTask(replica.partition, running));
        });
    }

    /** Returns whether the task was the running update. */
    @SuppressWarnings("ReferenceEquality")
    public boolean taskEnded(LongTask task) {
        unpin(task);
        IndexUpdate ended = running;
        if (ended == null || ended != task) {
            return false;
        }
        running = null;
        endedNanos = context.nanos();
        SearchEngine.View view = ended.view().orElse(null);
        if (view == null) {
            release(ended);
            compareAll();
        } else {
            latest = ended;
            work = view.work();
            covered = isIncomplete || isRedefined ? covered : view.covered();
        }
        return true;
    }

    /** Returns the update that has just ended; empty if the store was unreadable. */
    public Optional<IndexUpdate> latest() {
        return Optional.ofNullable(latest);
    }

    /** Starts a task that reads the snapshot of an update. */
    public void query(IndexUpdate update, LongTask task) {
        pin(update, task);
        context.emit(new Effect.RunQuery(replica.partition, update, task));
    }

    /** Keeps the view of an update open for a reader. */
    public void pin(IndexUpdate update, Object reader) {
        queries.put(reader, update);
    }

    @SuppressWarnings("ReferenceEquality")
    public void unpin(Object reader) {
        IndexUpdate queried = queries.remove(reader);
        if (queried != null && queried != latest && !queries.containsValue(queried)) {
            release(queried);
        }
    }

    private void retire() {
        if (latest != null && !queries.containsValue(latest)) {
            release(latest);
        }
        latest = null;
    }

    private void release(IndexUpdate update) {
        replica.store.submit(new Effect.ReleaseTask(replica.partition, update));
        update.view().ifPresent(SearchEngine.View::close);
    }

    private boolean isDue() {
        return isIncomplete
                || isRedefined
                || work == SearchEngine.Work.NOW
                || hasBatches(1)
                || context.nanos() >= dueNanos();
    }

    private long dueNanos() {
        return Math.min(
                hasChanges() ? changedNanos + DELAY_NANOS : Long.MAX_VALUE,
                work == SearchEngine.Work.LATER ? endedNanos + DELAY_NANOS : Long.MAX_VALUE);
    }

    /** Whether the store can be read. A replica in any other state is about to be replaced by a snapshot. */
    public boolean isReadable() {
        return context.isRegistered() && !replica.isInstalling() && !replica.isCorrupted();
    }

    /** Starts an update that is due, and releases an old snapshot. */
    public void tick() {
        if (latest != null && (!replica.leads() || context.nanos() >= latest.startedNanos + SNAPSHOT_NANOS)) {
            retire();
        } else if (latest != null) {
            context.wakeBy(latest.startedNanos + SNAPSHOT_NANOS);
        }
        if (!isActive() || running != null || isReserved) {
            return;
        }
        if (!isDue()) {
            context.wakeBy(dueNanos());
        } else if (isReadable()) {
            update();
        } else {
            context.wakeBy(context.nanos() + DELAY_NANOS / MAX_BATCHES);
        }
    }

    public Lag lag() {
        long since = running != null ? runningChangedNanos : hasChanges() ? changedNanos : context.nanos();
        return new Lag(changed.size() + (running == null ? 0L : running.changedKeys()), context.nanos() - since);
    }

    /** Deletes the indexes, because the replica is dropped. */
    public void close() {
        retire();
        queries.values().stream().distinct().forEach(this::release);
        queries.clear();
        if (running != null) {
            running.abandon();
            replica.store.submit(new Effect.ReleaseTask(replica.partition, running));
        }
        context.search().ifPresent(engine -> engine.drop(replica.partition));
    }
}
