package io.quorate.node.wiring.store;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanRequest;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.port.WorkerService.KeyPage;
import io.quorate.core.port.WorkerService.KeyQuery;
import io.quorate.core.replica.table.MemoryRange;
import io.quorate.core.replica.table.ScannedPage;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Lists a page of a worker's keys by merging the memtables over the store. */
public final class KeyListing {
    /** A page ends once its keys have this size. */
    private static final long MAX_BYTES = 4 << 20;

    private KeyListing() {}

    /** @param ranges the in-memory entries with the prefix, by partition, captured before the store is read */
    public static KeyPage page(KeyValueStore store, Map<Integer, MemoryRange> ranges, KeyQuery query) {
        NavigableSet<Bytes> keys = new TreeSet<>();
        boolean more = false;
        for (Map.Entry<Integer, MemoryRange> range : ranges.entrySet()) {
            try {
                more |= add(store, range.getKey(), range.getValue(), query, keys);
            } catch (CorruptionException corruption) {
                // A corrupted replica serves nothing until it is repaired from its leader.
            }
        }
        return new KeyPage(keys.stream().toList(), more);
    }

    /** Adds the first keys of a partition, and returns whether any key was left out. */
    private static boolean add(
            KeyValueStore store, int partition, MemoryRange range, KeyQuery query, NavigableSet<Bytes> keys) {
        Optional<Bytes> from = Optional.of(query.after().map(Bytes::successor).orElse(Bytes.EMPTY));
        int found = 0;
        long foundBytes = 0;
        while (from.isPresent() && found < query.limit() && foundBytes < MAX_BYTES) {
            ScanRequest request = new ScanRequest(
                    partition,
                    query.prefix(),
                    from.get(),
                    query.limit() - found,
                    ScanRequest.MAX_BYTES,
                    ScanDetail.KEYS);
            ScannedPage page = range.page(
                    request,
                    (within, start, limit) -> RecordChunk.of(within, store.recordsFrom(partition, start, limit)));
            page.records().stream().map(KeyedRecord::key).forEach(keys::add);
            found += page.count();
            foundBytes += page.records().stream()
                    .mapToLong(each -> each.key().length())
                    .sum();
            from = page.next();
        }
        boolean more = from.isPresent();
        long bytes = keys.stream().mapToLong(Bytes::length).sum();
        while (keys.size() > query.limit()
                || (!keys.isEmpty() && bytes - keys.getLast().length() >= MAX_BYTES)) {
            bytes -= keys.removeLast().length();
            more = true;
        }
        return more;
    }
}
