package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.wire.PlainChanges;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory part of a replica's applied state. As in an LSM tree, an active memtable overlays frozen ones, which
 * overlay the store.
 *
 * <p>A frozen table is evicted only after it has been flushed, so the three together always hold the complete state. A
 * {@link ReadCache} is in front of all of them.
 */
public final class KeyTable {
    private final long seed;

    private final TableMemory memory;
    private final ReadCache reads;
    private MemTable active;
    private final Deque<FrozenTable> frozen = new ArrayDeque<>();

    /** The table that was flushed last, unless it has been evicted. */
    private @Nullable FrozenTable cached;

    /** The changed rows of transactions. They change often, so they are encoded only when the table is frozen. */
    private final Map<Bytes, Record> transactionRows = new LinkedHashMap<>();

    private LogPosition applied;
    private long logTimeMillis;
    private ClockOffset clockOffset;
    private int idempotencyRecords;
    private boolean hasAppliedPages;
    private long freezes;
    private @Nullable FrozenTable initialFlush;

    /** @param seed for the hashes of its keys, see {@link Bytes#hash(long)} */
    public KeyTable(ReplicaMeta state, long seed, TableMemory memory) {
        this.seed = seed;
        this.memory = memory;
        this.reads = new ReadCache(memory.caches);
        this.active = new MemTable(seed, memory.pool);
        this.applied = state.applied();
        this.logTimeMillis = state.logTimeMillis();
        this.clockOffset = state.clockOffset();
        this.idempotencyRecords = state.idempotencyRecords();
    }

    /** Ignores the store until this flush completes, because it may still hold a dropped replica's state. */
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

    /** Whether the table has ever had a page of a collection. If not, only the store can have any. */
    public boolean hasAppliedPages() {
        return hasAppliedPages;
    }

    public long unflushedBytes() {
        long sum = active.bytes();
        for (FrozenTable table : frozen) {
            sum += table.bytes();
        }
        return sum;
    }

    public long bytes() {
        return unflushedBytes() + reads.bytes() + (cached == null ? 0 : cached.bytes());
    }

    /** Looks the key up in memory, whether or not it has expired. */
    public Lookup lookup(Space space, Bytes key) {
        return lookup(space, key, space.isClientData());
    }

    /** @param caches false for an observer, which must not change what the replica does next */
    public Lookup lookup(Space space, Bytes key, boolean caches) {
        Record row = space == Space.SYSTEM ? transactionRows.get(key) : null;
        Lookup known = row == null ? reads.get(space, key) : new Lookup.Found(row);
        if (known != null) {
            return known;
        }
        known = active.get(space, key);
        if (known == null) {
            known = inFrozen(space, key);
        }
        if (known == null && cached != null) {
            known = cached.memTable.get(space, key);
        }
        if (known != null && caches) {
            reads.offer(space, key, known);
        }
        return known == null ? onMiss() : known;
    }

    /** Caches the current record of a key that is not in memory, as the store has returned it. */
    public void loaded(Space space, Bytes key, Optional<Record> record) {
        reads.offer(space, key, record.isPresent() ? new Lookup.Found(record.get()) : Lookup.Absent.ABSENT);
    }

    private Lookup onMiss() {
        return initialFlush == null ? Lookup.NotInMemory.NOT_IN_MEMORY : Lookup.Absent.ABSENT;
    }

    private @Nullable Lookup inFrozen(Space space, Bytes key) {
        for (FrozenTable table : frozen) {
            Lookup known = table.memTable.get(space, key);
            if (known != null) {
                return known;
            }
        }
        return null;
    }

    /** Returns the number of client keys that the entry changes. A clear counts as one. */
    public int apply(Entry entry) {
        Invariants.check(entry.index() == applied.index() + 1, "entries applied out of order");
        int changedKeys = 0;
        if (entry.plain() != null) {
            changedKeys = applyPlain(entry);
        } else {
            for (Change change : entry.changes()) {
                if (change instanceof Change.PutSystem(Bytes id, Record record) && SystemKeys.isTransactionId(id)) {
                    transactionRows.put(id, record);
                } else {
                    apply(change);
                    changedKeys += change instanceof Change.Put
                                    || change instanceof Change.Delete
                                    || change instanceof Change.Clear
                            ? 1
                            : 0;
                }
            }
        }
        applied = entry.position();
        logTimeMillis = entry.logTimeMillis();
        clockOffset = entry.clockOffset();
        return changedKeys;
    }

    private int applyPlain(Entry entry) {
        int changedKeys = 0;
        for (PlainChanges change = memory.cursor.open(entry); change.hasNext(); ) {
            Invariants.check(change.next(), "a plain entry has another change");
            Bytes key = change.key();
            int bytes = EntrySizes.OBJECT_BYTES + change.dataBytes();
            changedKeys += change.space() == Space.KEYS ? 1 : 0;
            if (change.isDeletion()) {
                remove(change.space(), key, bytes);
            } else {
                hasAppliedPages |= change.space() == Space.PAGES;
                reads.remove(change.space(), key);
                memory.writer.clear();
                change.writeRecord(memory.writer, entry);
                active.put(change.space(), key, memory.writer, bytes);
            }
        }
        return changedKeys;
    }

    private void apply(Change change) {
        int bytes = EntrySizes.of(change);
        switch (change) {
            case Change.Put put -> put(Space.KEYS, put.key(), put.record(), bytes);
            case Change.Delete delete -> remove(Space.KEYS, delete.key(), bytes);
            case Change.PutPage put -> {
                hasAppliedPages = true;
                put(Space.PAGES, put.key(), put.record(), bytes);
            }
            case Change.DeletePage delete -> remove(Space.PAGES, delete.key(), bytes);
            case Change.RecordOutcome recorded -> {
                idempotencyRecords++;
                put(Space.SYSTEM, recorded.id(), recorded.record(), bytes);
            }
            case Change.PutSystem renew -> put(Space.SYSTEM, renew.id(), renew.record(), bytes);
            case Change.Expire expire -> {
                idempotencyRecords -= SystemKeys.isCounted(expire.space(), expire.key()) ? 1 : 0;
                remove(expire.space(), expire.key(), bytes);
            }
            case Change.Clear(KeyRanges keys) -> {
                reads.clear();
                active.clear(keys, bytes);
            }
            case Change.Barrier _, Change.Checksum _, Change.Time _, Change.Publish _ -> {}
        }
    }

    private void put(Space space, Bytes key, Record record, int bytes) {
        reads.remove(space, key);
        active.put(space, key, record, memory.writer, bytes);
    }

    private void remove(Space space, Bytes key, int bytes) {
        reads.remove(space, key);
        active.remove(space, key, bytes);
    }

    /**
     * Freezes the active table and starts a new one. Flushing the frozen table brings the store to {@link #applied}.
     */
    public FrozenTable freeze() {
        transactionRows.forEach((id, record) -> apply(new Change.PutSystem(id, record)));
        transactionRows.clear();
        FrozenTable table = new FrozenTable(active);
        frozen.addFirst(table);
        freezes++;
        active = new MemTable(seed, memory.pool);
        return table;
    }

    public long freezes() {
        return freezes;
    }

    public boolean isFlushed(FrozenTable table) {
        return !frozen.contains(table);
    }

    public Optional<FrozenTable> newestUnflushed() {
        return Optional.ofNullable(frozen.peekFirst());
    }

    /** Keeps a flushed table for reads, until it is evicted. */
    public void flushed(FrozenTable table) {
        if (table == initialFlush) {
            initialFlush = null;
        }
        if (frozen.remove(table) && !table.memTable.isEmpty()) {
            evictFlushed();
            cached = table;
        }
    }

    /** Drops the flushed table; returns how many bytes that freed. */
    public long evictFlushed() {
        long bytes = cached == null ? 0 : cached.release();
        cached = null;
        return bytes;
    }

    /** Gives up the read cache, because the replica is dropped. */
    public void close() {
        reads.clear();
    }

    /** Resets the table after a snapshot was installed in the store. */
    public void reset(ReplicaMeta state) {
        active = new MemTable(seed, memory.pool);
        transactionRows.clear();
        frozen.clear();
        evictFlushed();
        reads.clear();
        initialFlush = null;
        applied = state.applied();
        logTimeMillis = state.logTimeMillis();
        clockOffset = state.clockOffset();
        idempotencyRecords = state.idempotencyRecords();
    }

    /** Whether the pages of a collection were dropped since the last {@link #freeze}. */
    public boolean awaitsDrop() {
        return active.dropsCollection();
    }

    /** The keys and pages that were deleted since the last {@link #freeze}. */
    public int deletions() {
        return active.deletions();
    }

    /** Whether a clear has not been flushed yet. */
    public boolean awaitsClearing() {
        return !active.cleared().isEmpty()
                || frozen.stream().anyMatch(table -> !table.cleared().isEmpty());
    }

    /** Returns the unflushed changes of clients' keys. It copies the active table, which should be small. */
    public MemoryRange unflushedKeys() {
        return range(Bytes.EMPTY, Bytes.EMPTY, Integer.MAX_VALUE);
    }

    /** How many keys changed since the last {@link #freeze}. */
    public int activeKeys() {
        return active.size(Space.KEYS);
    }

    /** About how many bytes of long keys changed since then. */
    public long activeLongKeyBytes() {
        return active.longKeyBytes();
    }

    /** Returns all unflushed changes. The active table must be empty. */
    public MemoryRange frozenRange() {
        return range(Bytes.EMPTY, Bytes.EMPTY, 0);
    }

    /** Returns the unflushed changes that a scan needs for {@code limit} keys with the prefix, from {@code from} on. */
    public MemoryRange range(Bytes prefix, Bytes from, int limit) {
        MemTable copy = active.copy(prefix, from.compareTo(prefix) > 0 ? from : prefix, limit, logTimeMillis);
        Stream<MemTable> tables = Stream.concat(Stream.of(copy), frozen.stream().map(FrozenTable::share));
        return new MemoryRange(logTimeMillis, tables.toList(), initialFlush != null, Bytes.EMPTY);
    }
}
