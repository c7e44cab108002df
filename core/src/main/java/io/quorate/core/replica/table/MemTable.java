package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.key.LongKeys;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.port.StoredChange;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.RecordCodecV1;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A memtable: the latest state of each key that changed while it was active.
 *
 * <p>Records are stored encoded, so that the garbage collector need not trace millions of long-lived objects.
 * A large value stays an object, which a leader shares with its log entry.
 */
final class MemTable {
    /** The tombstone. No encoded record is empty. */
    private static final Bytes NO_RECORD = Bytes.EMPTY;

    /**
     * An overwrite in place takes no memory, but counts with this fraction of its size, so that a flush also bounds the
     * log that a restart replays. Retry records, which every Redis write overwrites, do not count.
     */
    private static final int OVERWRITE_DIVISOR = 4;

    /** The state of a key whose record is in {@link #large}. No encoded record is a single byte. */
    private static final Bytes LARGE_RECORD = Bytes.wrap(new byte[1]);

    /** Every lookup copies a smaller value, but the garbage collector never does. */
    private static final int LARGE_VALUE_BYTES = 256 << 10;

    private final long seed;
    private final ChunkPool pool;
    private final Map<Bytes, Record> large = new LinkedHashMap<>();
    private final ArenaHashTable idempotencyRecords;
    private ArenaHashTable keys;
    private ArenaHashTable pages;
    private KeyRanges cleared = KeyRanges.NONE;
    private long bytes;
    private boolean dropsCollection;
    private int deletions;
    private long longKeyBytes;

    /** @param seed see {@link Bytes#hash(long)} */
    MemTable(long seed, ChunkPool pool) {
        this.pool = pool;
        this.seed = seed;
        this.keys = new ArenaHashTable(seed, pool);
        this.pages = new ArenaHashTable(seed, pool);
        this.idempotencyRecords = new ArenaHashTable(seed, pool);
    }

    ArenaHashTable of(Space space) {
        return switch (space) {
            case KEYS -> keys;
            case PAGES -> pages;
            case SYSTEM -> idempotencyRecords;
        };
    }

    /** Returns the key's state, or null if older tables or the store must be consulted. */
    @Nullable Lookup get(Space space, Bytes key) {
        Bytes state = of(space).get(key);
        if (state == null) {
            return space.isClientData() && cleared.contains(key) ? Lookup.Absent.ABSENT : null;
        }
        return lookup(key, state);
    }

    Lookup lookup(Bytes key, Bytes state) {
        return switch (state.length()) {
            case 0 -> Lookup.Absent.ABSENT;
            case 1 -> new Lookup.Found(Objects.requireNonNull(large.get(key)));
            default -> new Lookup.Found(RecordCodecV1.read(new ByteReader(state)));
        };
    }

    StoredChange change(Space space, long handle) {
        StoredChange change =
                new StoredChange(space, of(space).keyAndState(handle), of(space).keyBytes(handle));
        return change.bytes().length() - change.keyLength() == LARGE_RECORD.length()
                ? new StoredChange(space, change.key(), Optional.of(Objects.requireNonNull(large.get(change.key()))))
                : change;
    }

    /** The table must not be used afterwards. */
    void release() {
        keys.release();
        pages.release();
        idempotencyRecords.release();
    }

    /** @param writer a scratch buffer */
    void put(Space space, Bytes key, Record record, ByteWriter writer, long sizeBytes) {
        if (space == Space.KEYS && record.value().bytes().length() >= LARGE_VALUE_BYTES) {
            Value value = record.value();
            keys.put(key, LARGE_RECORD);
            countIfLong(key);
            large.put(
                    key.compact(),
                    record.withValue(new Value(value.bytes().compact(), value.contentType(), value.form())));
            bytes += sizeBytes;
            return;
        }
        writer.clear();
        RecordCodecV1.write(writer, record);
        put(space, key, writer, sizeBytes);
    }

    /** @param writer holds the encoding of a record that is not large */
    void put(Space space, Bytes key, ByteWriter writer, long sizeBytes) {
        forgetLarge(space, key);
        countIfLong(key);
        int added = of(space).put(key, writer.view());
        if (added > 0) {
            bytes += Math.max(added, sizeBytes);
        } else if (space.isClientData() || !SystemKeys.isRetryId(key)) {
            bytes += sizeBytes / OVERWRITE_DIVISOR;
        }
    }

    private void countIfLong(Bytes key) {
        longKeyBytes += LongKeys.isLong(key) ? key.length() : 0;
    }

    private void forgetLarge(Space space, Bytes key) {
        if (space == Space.KEYS && !large.isEmpty()) {
            large.remove(key);
        }
    }

    void remove(Space space, Bytes key, long sizeBytes) {
        forgetLarge(space, key);
        countIfLong(key);
        of(space).put(key, NO_RECORD);
        dropsCollection |= PageKeys.isId(space, key);
        deletions += space.isClientData() ? 1 : 0;
        bytes += sizeBytes;
    }

    /** Removes clients' keys and pages, including those in older tables and in the store. */
    void clear(KeyRanges ranges, long sizeBytes) {
        keys = without(keys, ranges);
        large.keySet().removeIf(ranges::contains);
        pages = without(pages, ranges);
        cleared = cleared.union(ranges);
        bytes += sizeBytes;
    }

    /** The clients' keys that have been removed from older tables and from the store. */
    KeyRanges cleared() {
        return cleared;
    }

    /**
     * Passes on clients' keys with the prefix, from {@code from} on, until their {@linkplain LongKeys#weight weight} reaches the limit.
     * Returns where to continue then.
     */
    Optional<Bytes> keysFrom(Bytes prefix, Bytes from, int limit, BiConsumer<Bytes, Lookup> action) {
        int[] weight = {0};
        Bytes[] last = {from};
        keys.forEachFrom(from, (key, state) -> {
            if (key.startsWith(prefix)) {
                action.accept(key, lookup(key, state));
                weight[0] += LongKeys.weight(key);
                last[0] = key;
            }
            return key.startsWith(prefix) && weight[0] < limit;
        });
        return weight[0] < limit ? Optional.empty() : Optional.of(last[0].successor());
    }

    /** Returns a copy of the clients' keys with the prefix, from {@code from} until more than {@code limit} are visible. */
    MemTable copy(Bytes prefix, Bytes from, int limit, long logTimeMillis) {
        MemTable copy = new MemTable(seed, new ChunkPool());
        copy.cleared = cleared;
        int[] visible = {0};
        keys.forEachFrom(from, (key, state) -> {
            if (key.startsWith(prefix)) {
                copy.keys.put(key, state);
                if (lookup(key, state) instanceof Lookup.Found(Record record)) {
                    visible[0] += record.expiredAt(logTimeMillis) ? 0 : 1;
                    if (large.containsKey(key)) {
                        copy.large.put(key, record);
                    }
                }
            }
            return key.startsWith(prefix) && visible[0] <= limit;
        });
        return copy;
    }

    private ArenaHashTable without(ArenaHashTable table, KeyRanges ranges) {
        ArenaHashTable copy = new ArenaHashTable(seed, pool);
        if (!ranges.equals(KeyRanges.ALL)) {
            table.forEach((key, state) -> {
                if (!ranges.contains(key)) {
                    copy.put(key, state);
                }
            });
        }
        return copy;
    }

    boolean dropsCollection() {
        return dropsCollection;
    }

    /** An upper estimate. */
    long longKeyBytes() {
        return longKeyBytes;
    }

    int deletions() {
        return deletions;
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
