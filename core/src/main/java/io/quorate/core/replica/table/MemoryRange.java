package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.ScanRequest;
import io.quorate.core.log.KeyRanges;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A point-in-time view of a key range in the memtables, which a scan merges with the store. Thread-safe.
 *
 * <p>The store must not be written between the creation of the view and the end of {@link #page}.
 */
public final class MemoryRange {
    private static final int MAX_CHUNK = 512;

    /** The store, as a scan reads it. */
    public interface Stored {
        /**
         * At most {@code limit} records in ascending order, from the first key not less than {@code from}; empty only
         * at the end.
         */
        List<KeyedRecord> recordsFrom(Bytes from, int limit);
    }

    private final long logTimeMillis;
    /** The memtables, oldest first. */
    private final List<MemTable> memTables;

    /** The keys whose records in the store are obsolete. */
    private final KeyRanges hidden;

    /**
     * @param active a copy of the active table's keys in the range
     * @param frozen the unflushed tables, oldest first
     * @param hidesStore whether the store still holds a dropped replica's state
     */
    MemoryRange(long logTimeMillis, MemTable active, List<FrozenTable> frozen, boolean hidesStore) {
        this.logTimeMillis = logTimeMillis;
        this.memTables = Stream.concat(frozen.stream().map(FrozenTable::share), Stream.of(active))
                .toList();
        this.hidden = memTables.stream()
                .map(MemTable::cleared)
                .reduce(hidesStore ? KeyRanges.ALL : KeyRanges.NONE, KeyRanges::union);
    }

    /** Returns the view of a replica whose changes are all flushed. */
    public static MemoryRange empty(long logTimeMillis) {
        return new MemoryRange(logTimeMillis, new MemTable(0, new ChunkPool()), List.of(), false);
    }

    /** Reads a page, by merging a chunk of each source at a time. The range must cover the request. */
    public ScannedPage page(ScanRequest request, Stored stored) {
        PageBuilder page = new PageBuilder(request, logTimeMillis);
        int chunkKeys = Math.min(MAX_CHUNK, request.limit() + 1);
        for (Bytes from = request.start(); ; ) {
            NavigableMap<Bytes, Lookup> merged = new TreeMap<>();
            // The last keys of the chunks whose sources may have more.
            NavigableSet<Bytes> ends = new TreeSet<>();
            List<KeyedRecord> chunk = hidden.skip(from)
                    .map(start -> stored.recordsFrom(start, chunkKeys))
                    .orElse(List.of());
            for (KeyedRecord each : chunk) {
                if (each.key().startsWith(request.prefix()) && !hidden.contains(each.key())) {
                    merged.put(each.key(), new Lookup.Found(each.record()));
                }
            }
            if (!chunk.isEmpty() && chunk.getLast().key().startsWith(request.prefix())) {
                ends.add(chunk.getLast().key());
            }
            for (MemTable memTable : memTables) {
                NavigableMap<Bytes, Lookup> keys = memTable.keysFrom(request.prefix(), from, chunkKeys);
                if (!memTable.cleared().isEmpty()) {
                    merged.keySet().removeIf(memTable.cleared()::contains);
                }
                merged.putAll(keys);
                if (keys.size() == chunkKeys) {
                    ends.add(keys.lastKey());
                }
            }
            Optional<Bytes> next = fill(page, ends.isEmpty() ? merged : merged.headMap(ends.first(), true));
            if (next.isPresent() || ends.isEmpty()) {
                return page.build(next);
            }
            from = ends.first().successor();
        }
    }

    /** Adds keys to the page; returns the key where the next page begins, if this one has ended. */
    private static Optional<Bytes> fill(PageBuilder page, Map<Bytes, Lookup> keys) {
        for (Map.Entry<Bytes, Lookup> each : keys.entrySet()) {
            if (page.endsBefore(each.getKey(), each.getValue())) {
                return Optional.of(each.getKey());
            }
            page.examine(each.getKey(), each.getValue());
        }
        return Optional.empty();
    }
}
