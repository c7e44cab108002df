package io.quorate.core.replica.state;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.ScanRequest;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.table.KeyTable;
import io.quorate.core.replica.table.Lookup;
import io.quorate.core.replica.table.MemoryRange;
import io.quorate.core.replica.table.ScannedPage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A replica's in-flight loads, scans and counts. */
public final class StoreReads {
    /**
     * A scan sorts the active memtable. A larger table is frozen first, so that the pool does the work.
     */
    private static final int MAX_ACTIVE_KEYS = 4_096;

    /** So is one with more bytes of long keys, which every page would copy on the event loop. */
    private static final int MAX_ACTIVE_LONG_KEY_BYTES = 1 << 20;

    /** A count copies the active memtable, and looks up each of its keys. Above either limit, the table is flushed. */
    private static final int MAX_COUNTED_KEYS = 512;

    private static final int MAX_COUNTED_BYTES = 1 << 20;

    private record Waiting<T>(Consumer<T> onResult, Runnable onDropped) {}

    /** The reads with one type of result, by their IDs. */
    private final class InFlight<T> {
        final Map<Long, Waiting<T>> waiting = new LinkedHashMap<>();

        long begin(Consumer<T> onResult, Runnable onDropped) {
            long load = context.nextLoad();
            waiting.put(load, new Waiting<>(onResult, onDropped));
            replica.store.loadIssued(load);
            return load;
        }

        void end(long load, Consumer<Waiting<T>> then) {
            Waiting<T> read = waiting.remove(load);
            replica.store.loadDone(load);
            if (read != null) {
                then.accept(read);
            }
        }

        void drop() {
            waiting.values().forEach(read -> read.onDropped().run());
            waiting.clear();
        }
    }

    private final Replica replica;
    private final WorkerContext context;
    private final InFlight<Optional<Record>> loads = new InFlight<>();
    private final InFlight<ScannedPage> scans = new InFlight<>();
    private final InFlight<Optional<List<KeyCounts>>> counts = new InFlight<>();

    StoreReads(Replica replica, WorkerContext context) {
        this.replica = replica;
        this.context = context;
    }

    /**
     * Loads a key that is not in memory.
     *
     * @param onDropped called instead if the key is unreadable or the replica is dropped
     */
    public void load(Space space, Bytes key, Consumer<Optional<Record>> onLoaded, Runnable onDropped) {
        boolean wasStored = isStored(space, key);
        Consumer<Optional<Record>> cache = record -> {
            // Any later flush or snapshot has waited for the load, so a change would still be in memory.
            if (wasStored && isStored(space, key)) {
                replica.table.loaded(space, key, record);
            }
        };
        long load = loads.begin(cache.andThen(onLoaded), onDropped);
        context.emit(new Effect.Load(replica.partition, load, space, key));
    }

    /** Whether the key's current record is the one in the store. */
    private boolean isStored(Space space, Bytes key) {
        return !replica.isInstalling() && replica.table.lookup(space, key) instanceof Lookup.NotInMemory;
    }

    public void loaded(long load, Optional<Record> record) {
        loads.end(load, read -> read.onResult().accept(record));
    }

    /** Scans keys as they are at {@link KeyTable#applied}; see {@link #load} and {@link MemoryRange#matching}. */
    public void scan(ScanRequest request, Bytes pattern, Consumer<ScannedPage> onScanned, Runnable onDropped) {
        if (replica.table.activeKeys() > MAX_ACTIVE_KEYS
                || replica.table.activeLongKeyBytes() > MAX_ACTIVE_LONG_KEY_BYTES) {
            replica.flush();
        }
        long load = scans.begin(onScanned, onDropped);
        // Keys that do not match do not fill the page, so it may need all of the active table.
        int limit = pattern.isEmpty() ? request.limit() : MAX_ACTIVE_KEYS;
        MemoryRange range = replica.table.range(request.prefix(), request.from(), limit);
        context.emit(new Effect.Scan(replica.partition, load, request, range.matching(pattern)));
    }

    public void scanned(long load, ScannedPage page) {
        scans.end(load, read -> read.onResult().accept(page));
    }

    /** Counts the keys as they are at {@link KeyTable#applied}; see {@link #load}. */
    public void count(Consumer<Optional<List<KeyCounts>>> onCounted, Runnable onDropped) {
        long load = counts.begin(onCounted, onDropped);
        // The flush is queued behind the count, which would otherwise wait for it in the store.
        KeyTable table = replica.table;
        if (table.activeKeys() > MAX_COUNTED_KEYS
                || (table.activeKeys() > 0 && table.unflushedBytes() > MAX_COUNTED_BYTES)) {
            replica.flush();
        }
        MemoryRange unflushed =
                context.rules.enforces(Rule.COUNT_INCLUDES_MEMTABLES) ? table.unflushedKeys() : MemoryRange.NONE;
        context.emit(new Effect.Count(replica.partition, load, unflushed));
    }

    /** Counts only the keys that have been flushed, which reads none of them. */
    public void countStored(Consumer<Optional<List<KeyCounts>>> onCounted) {
        context.emit(new Effect.Count(replica.partition, counts.begin(onCounted, () -> {}), MemoryRange.NONE));
    }

    public void counted(long load, Optional<List<KeyCounts>> result) {
        counts.end(load, read -> read.onResult().accept(result));
    }

    /** Fails a load or scan whose data is unreadable. */
    public void failed(long load) {
        loads.end(load, read -> read.onDropped().run());
        scans.end(load, read -> read.onDropped().run());
    }

    /** Ends all loads and scans, because the replica is deleted. */
    void drop() {
        loads.drop();
        scans.drop();
        counts.drop();
    }

    public int loadsInFlight() {
        return loads.waiting.size();
    }

    public int scansInFlight() {
        return scans.waiting.size();
    }
}
