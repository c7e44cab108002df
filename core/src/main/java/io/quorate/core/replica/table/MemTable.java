package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.IdempotencyIds;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.RecordCodecV1;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A memtable: the latest state of each key that changed while it was active.
 *
 * <p>Records are stored encoded, so that the garbage collector need not trace millions of long-lived objects.
 */
final class MemTable {
    /** The tombstone. No encoded record is empty. */
    private static final ByteBuffer NO_RECORD = ByteBuffer.allocate(0);

    /**
     * An overwrite in place takes no memory, but counts with this fraction of its size, so that a flush also bounds the
     * log that a restart replays. Slot records, which every Redis write overwrites, do not count.
     */
    private static final int OVERWRITE_DIVISOR = 4;

    private final long seed;
    private final ArenaHashTable idempotencyRecords;
    private ArenaHashTable keys;
    private ArenaHashTable pages;
    private KeyRanges cleared = KeyRanges.NONE;
    private long bytes;
    private boolean dropsCollection;

    /** @param seed see {@link Bytes#hash(long)} */
    MemTable(long seed) {
        this.seed = seed;
        this.keys = new ArenaHashTable(seed);
        this.pages = new ArenaHashTable(seed);
        this.idempotencyRecords = new ArenaHashTable(seed);
    }

    ArenaHashTable of(Space space) {
        return switch (space) {
            case KEYS -> keys;
            case PAGES -> pages;
            case IDEMPOTENCY -> idempotencyRecords;
        };
    }

    /** Returns the key's state, or null if older tables or the store must be consulted. */
    @Nullable Lookup get(Space space, Bytes key) {
        ByteBuffer state = of(space).get(key);
        if (state == null) {
            return space.isClientData() && cleared.contains(key) ? Lookup.Absent.ABSENT : null;
        }
        return lookup(state);
    }

    static Lookup lookup(ByteBuffer state) {
        return state.hasRemaining()
                ? new Lookup.Found(RecordCodecV1.read(new ByteReader(state)))
                : Lookup.Absent.ABSENT;
    }

    /** @param writer a scratch buffer */
    void put(Space space, Bytes key, Record record, ByteWriter writer, long sizeBytes) {
        writer.clear();
        RecordCodecV1.write(writer, record);
        int added = of(space).put(key, writer.asBuffer());
        if (added > 0) {
            bytes += Math.max(added, sizeBytes);
        } else if (space.isClientData() || !IdempotencyIds.isSlotId(key)) {
            bytes += sizeBytes / OVERWRITE_DIVISOR;
        }
    }

    void remove(Space space, Bytes key, long sizeBytes) {
        of(space).put(key, NO_RECORD);
        dropsCollection |= PageKeys.isId(space, key);
        bytes += sizeBytes;
    }

    /** Removes clients' keys and pages, including those in older tables and in the store. */
    void clear(KeyRanges ranges, long sizeBytes) {
        keys = without(keys, ranges);
        pages = without(pages, ranges);
        cleared = cleared.union(ranges);
        bytes += sizeBytes;
    }

    /** The clients' keys that have been removed from older tables and from the store. */
    KeyRanges cleared() {
        return cleared;
    }

    /** Visits the matching keys in no particular order. */
    void forEach(Space space, Predicate<Bytes> wanted, BiConsumer<Bytes, Lookup> action) {
        of(space).forEach((key, state) -> {
            if (wanted.test(key)) {
                action.accept(key, lookup(state));
            }
        });
    }

    /** A copy with the clients' keys that begin with the prefix. */
    MemTable startingWith(Bytes prefix) {
        MemTable copy = new MemTable(seed);
        copy.cleared = cleared;
        copy.keys = copyOf(keys, key -> key.startsWith(prefix));
        return copy;
    }

    private ArenaHashTable without(ArenaHashTable table, KeyRanges ranges) {
        return ranges.equals(KeyRanges.ALL) ? new ArenaHashTable(seed) : copyOf(table, key -> !ranges.contains(key));
    }

    private ArenaHashTable copyOf(ArenaHashTable table, Predicate<Bytes> wanted) {
        ArenaHashTable copy = new ArenaHashTable(seed);
        table.forEach((key, state) -> {
            if (wanted.test(key)) {
                copy.put(key, state);
            }
        });
        return copy;
    }

    boolean dropsCollection() {
        return dropsCollection;
    }

    int size(Space space) {
        return of(space).size();
    }

    boolean isEmpty() {
        return cleared.isEmpty() && keys.size() == 0 && pages.size() == 0 && idempotencyRecords.size() == 0;
    }

    /** An upper estimate of the memory in use. */
    long bytes() {
        return bytes;
    }
}
