package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.wire.ByteWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of a replica's applied state that is in memory: an active table on top of frozen ones, on top of the store.
 *
 * <p>A frozen table may be dropped only after it was flushed, so that active, frozen and store together are always the
 * whole state.
 */
public final class KeyTable {
    private static final int MAX_CACHED_TABLES = 3;

    private final long seed;
    private final ByteWriter writer;
    private MemTable active;
    private final Deque<FrozenTable> frozen = new ArrayDeque<>();
    private final Deque<FrozenTable> cached = new ArrayDeque<>();
    private LogPosition applied;
    private long logTimeMillis;
    private ClockOffset clockOffset;
    private int idempotencyRecords;
    private @Nullable FrozenTable initialFlush;

    /**
     * @param seed for the hashes of its keys, see {@link Bytes#hash(long)}
     * @param writer encodes records; tables that are used by one thread can share it
     */
    public KeyTable(
            LogPosition applied,
            long logTimeMillis,
            ClockOffset clockOffset,
            int idempotencyRecords,
            long seed,
            ByteWriter writer) {
        this.seed = seed;
        this.writer = writer;
        this.active = new MemTable(seed);
        this.applied = applied;
        this.logTimeMillis = logTimeMillis;
        this.clockOffset = clockOffset;
        this.idempotencyRecords = idempotencyRecords;
    }

    /**
     * Ignores what the store holds until this first flush has ended, because it may be the state of an earlier replica.
     */
    public void ignoreStoreUntil(FrozenTable firstFlush) {
        initialFlush = firstFlush;
    }

    public LogPosition applied() {
        return applied;
    }

    public long logTimeMillis() {
        return logTimeMillis;
    }

    /** The clock offset of the last applied entry. */
    public ClockOffset clockOffset() {
        return clockOffset;
    }

    /** How many idempotency keys and sessions are in the state. */
    public int idempotencyRecords() {
        return idempotencyRecords;
    }

    /** Estimate of the bytes that the store does not have yet. */
    public long unflushedBytes() {
        long sum = active.bytes();
        for (FrozenTable table : frozen) {
            sum += table.bytes();
        }
        return sum;
    }

    public long bytes() {
        long sum = unflushedBytes();
        for (FrozenTable table : cached) {
            sum += table.bytes();
        }
        return sum;
    }

    /** What memory knows of the key, expired or not. */
    public Lookup lookup(Space space, Bytes key) {
        Lookup known = active.get(space, key);
        if (known == null) {
            known = inNewest(frozen, space, key);
        }
        if (known == null) {
            known = inNewest(cached, space, key);
        }
        return known == null ? onMiss() : known;
    }

    private Lookup onMiss() {
        return initialFlush == null ? Lookup.NotInMemory.NOT_IN_MEMORY : Lookup.Absent.ABSENT;
    }

    private static @Nullable Lookup inNewest(Deque<FrozenTable> tables, Space space, Bytes key) {
        for (FrozenTable table : tables) {
            Lookup known = table.layer().get(space, key);
            if (known != null) {
                return known;
            }
        }
        return null;
    }

    public void apply(Entry entry) {
        Invariants.check(entry.index() == applied.index() + 1, "entries applied out of order");
        for (Change change : entry.changes()) {
            apply(change);
        }
        applied = entry.position();
        logTimeMillis = entry.logTimeMillis();
        clockOffset = entry.clockOffset();
    }

    private void apply(Change change) {
        int bytes = EntrySizes.of(change);
        switch (change) {
            case Change.Put put -> active.put(Space.KEYS, put.key(), put.record(), writer, bytes);
            case Change.Delete delete -> active.remove(Space.KEYS, delete.key(), bytes);
            case Change.RecordOutcome remember -> {
                idempotencyRecords++;
                active.put(Space.IDEMPOTENCY, remember.id(), remember.record(), writer, bytes);
            }
            case Change.RenewSession renew -> active.put(Space.IDEMPOTENCY, renew.id(), renew.record(), writer, bytes);
            case Change.Expire expire -> {
                idempotencyRecords -= expire.space() == Space.IDEMPOTENCY ? 1 : 0;
                active.remove(expire.space(), expire.key(), bytes);
            }
            case Change.Clear _ -> active.clear(bytes);
            case Change.Barrier _, Change.Checksum _, Change.Time _ -> {}
        }
    }

    /**
     * Freezes the active table and starts a new one. Flushing the frozen table brings the store to {@link #applied}.
     */
    public FrozenTable freeze() {
        FrozenTable table = new FrozenTable(active);
        frozen.addFirst(table);
        active = new MemTable(seed);
        return table;
    }

    /** The newest of the frozen tables that are not in the store yet, if there are any. */
    public Optional<FrozenTable> newestUnflushed() {
        return Optional.ofNullable(frozen.peekFirst());
    }

    /** Notes that the store has this table, which becomes a cache. */
    public void flushed(FrozenTable table) {
        if (table == initialFlush) {
            initialFlush = null;
        }
        if (frozen.remove(table) && !table.layer().isEmpty()) {
            cached.addFirst(table);
            while (cached.size() > MAX_CACHED_TABLES) {
                cached.removeLast();
            }
        }
    }

    /** Drops the oldest cached table and returns how many bytes that freed. */
    public long evictOldest() {
        return cached.isEmpty() ? 0 : cached.removeLast().bytes();
    }

    /** Starts over from the state that a snapshot brought into the store. */
    public void reset(ReplicaMeta state) {
        active = new MemTable(seed);
        frozen.clear();
        cached.clear();
        initialFlush = null;
        applied = state.applied();
        logTimeMillis = state.logTimeMillis();
        clockOffset = state.clockOffset();
        idempotencyRecords = state.idempotencyRecords();
    }

    /** Whether all keys were removed at once and the store has yet to remove them, with the next flushes. */
    public boolean awaitsClearing() {
        return active.clears() || frozen.stream().anyMatch(FrozenTable::clears);
    }

    /** How many keys changed since the last {@link #freeze}. */
    public int activeKeys() {
        return active.size(Space.KEYS);
    }

    /** What memory knows, and the store does not, of the keys that begin with the prefix. */
    public MemoryRange range(Bytes prefix) {
        return new MemoryRange(
                logTimeMillis, active.startingWith(prefix), List.copyOf(frozen).reversed(), initialFlush != null);
    }
}
