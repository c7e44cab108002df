package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.ScanRequest;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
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
     * @param active the active table's keys with the prefix
     * @param frozen the unflushed tables, oldest first
     * @param hidesStore whether the store still holds a dropped replica's state
     */
    MemoryRange(long logTimeMillis, MemTable active, List<FrozenTable> frozen, boolean hidesStore) {
        this.logTimeMillis = logTimeMillis;
        this.memTables = Stream.concat(frozen.stream().map(FrozenTable::memTable), Stream.of(active))
                .toList();
        this.hidden = memTables.stream()
                .map(MemTable::cleared)
                .reduce(hidesStore ? KeyRanges.ALL : KeyRanges.NONE, KeyRanges::union);
    }

    /** Reads a page. The range must cover the request's prefix. */
    public ScannedPage page(ScanRequest request, Stored stored) {
        NavigableMap<Bytes, Lookup> memory = memory(request);
        PageBuilder page = new PageBuilder(request, logTimeMillis);
        Bytes from = request.start();
        boolean last = false;
        while (!last) {
            List<KeyedRecord> chunk = hidden.skip(from)
                    .map(start -> stored.recordsFrom(start, Math.min(MAX_CHUNK, request.limit() + 1)))
                    .orElse(List.of());
            last = chunk.isEmpty() || !isWanted(request, chunk.getLast().key());
            Map<Bytes, Lookup> merged = last
                    ? memory.tailMap(from, true)
                    : memory.subMap(from, true, chunk.getLast().key(), true);
            Optional<Bytes> next = fill(page, overlay(request, chunk, merged));
            if (next.isPresent()) {
                return page.build(next);
            }
            from = last ? from : chunk.getLast().key().successor();
        }
        return page.build(Optional.empty());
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

    private Map<Bytes, Lookup> overlay(ScanRequest request, List<KeyedRecord> chunk, Map<Bytes, Lookup> memory) {
        Map<Bytes, Lookup> merged = new TreeMap<>();
        for (KeyedRecord stored : chunk) {
            if (isWanted(request, stored.key()) && !hidden.contains(stored.key())) {
                merged.put(stored.key(), new Lookup.Found(stored.record()));
            }
        }
        merged.putAll(memory);
        return merged;
    }

    private NavigableMap<Bytes, Lookup> memory(ScanRequest request) {
        NavigableMap<Bytes, Lookup> known = new TreeMap<>();
        for (MemTable memTable : memTables) {
            known.keySet().removeIf(memTable.cleared()::contains);
            memTable.forEach(Space.KEYS, key -> isWanted(request, key), known::put);
        }
        return known;
    }

    private static boolean isWanted(ScanRequest request, Bytes key) {
        return key.startsWith(request.prefix()) && key.compareTo(request.start()) >= 0;
    }
}
