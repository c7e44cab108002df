package io.quorate.storage.store.cache;

import io.quorate.api.Bytes;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.KeyTally;
import io.quorate.core.port.StoredChange;
import io.quorate.core.wire.RecordCodecV1;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The cached keys and pages of one replica. A record is its encoding, null if the store has none, and empty if that is
 * unknown.
 *
 * <p>Whole records are worth their memory only at a leader, and at a follower that is read. Any other replica
 * caches <em>summaries</em>, which are enough to count its keys and to find the expired ones (ADR 76).
 *
 * <p>Any thread may read, and one at a time may write. Until a write returns, its keys may read as before.
 */
public final class CachedReplica {
    private static final byte[] UNKNOWN = {};
    private static final VarHandle PREFIX = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** With more dropped ranges than this, all pages are cleared instead. */
    private static final int MAX_DROPPED_RANGES = 1_024;

    /** A replica that is written, but has not been read for this long, gives up its whole records. */
    static final long UNREAD_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** No record starts with this byte. The record's length, its compact size and its metadata follow. */
    private static final byte SUMMARY = -1;

    private static final int SUMMARY_HEADER_BYTES = 1 + Integer.BYTES + Long.BYTES;

    /** A shorter record is hardly larger than its summary. */
    private static final int MIN_SUMMARIZED_BYTES = 64;

    private final RecordCache cache;
    private final KeyFilter filter;

    /** A new prefix makes all entries of its space unreachable, and they are evicted in time. */
    private final AtomicLong keysPrefix = new AtomicLong();

    private final AtomicLong pagesPrefix = new AtomicLong();

    /** The pages whose entries are obsolete. They are read from the store. */
    private volatile KeyRanges dropped = KeyRanges.NONE;

    /** Odd during a write. */
    private final AtomicLong version = new AtomicLong();

    private final AtomicBoolean isRead = new AtomicBoolean();
    private volatile boolean isReadSinceWrite;

    /** The time of the first write after the last read. */
    private long readNanos;

    public CachedReplica(RecordCache cache, StoredKeys keys) {
        this.cache = cache;
        this.filter = new KeyFilter(cache.filters, keys);
        clear();
    }

    private final class Entry {
        private final Space space;
        private final Bytes recordKey;
        private final byte[] key;
        private final int hash;
        private final CacheShard shard;

        Entry(Space space, Bytes recordKey) {
            this.space = space;
            this.recordKey = recordKey;
            key = new byte[Long.BYTES + recordKey.length()];
            PREFIX.set(key, 0, prefix(space).get());
            recordKey.copyTo(key, Long.BYTES);
            long wide = Bytes.wrap(key).hash(cache.seed);
            hash = (int) wide;
            shard = cache.shard(wide);
        }

        byte @Nullable [] get() {
            byte[] value = shard.get(hash, key);
            return value == null ? UNKNOWN : value.length == 0 ? null : value;
        }

        /** @param record empty if the store has none */
        Bytes valueOf(Bytes record) {
            boolean isWanted = isRead.get() && shard.fits(key.length, record.length());
            int kept = isWanted || record.length() < MIN_SUMMARIZED_BYTES
                    ? record.length()
                    : RecordCodecV1.metadataBytes(record);
            if (kept == record.length()) {
                return record;
            }
            ByteBuffer summary = ByteBuffer.allocate(SUMMARY_HEADER_BYTES + kept);
            long size = KeyTally.compactBytes(
                    space, recordKey, RecordCodecV1.view(record).value());
            record.view(0, kept)
                    .putTo(summary.put(SUMMARY).putInt(record.length()).putLong(size));
            return Bytes.wrap(summary.array());
        }
    }

    public static boolean isUnknown(byte @Nullable [] record) {
        return record != null && record.length == 0;
    }

    /** Notes that records are being read, or will be; returns true if the replica has cached only summaries so far. */
    public boolean startReading() {
        if (!isReadSinceWrite) {
            isReadSinceWrite = true;
        }
        return !isRead.get() && isRead.compareAndSet(false, true);
    }

    /**
     * Returns the cached record, or else that of the store, which it does not cache. It has its true length and
     * {@linkplain RecordCodecV1#metadataBytes metadata}, but the rest may be zeros.
     */
    public byte @Nullable [] metadata(Space space, Bytes key, Supplier<byte @Nullable []> store) {
        byte[] record = find(space, key, false, store);
        return record != null && isSummary(record) ? padded(record) : record;
    }

    /** Subtracts a record from the counts, if it exists. It reads as {@link #metadata} does. */
    public void subtract(KeyTally counts, Space space, Bytes key, Supplier<byte @Nullable []> store) {
        byte[] record = find(space, key, false, store);
        if (record != null && isSummary(record)) {
            long size = ByteBuffer.wrap(record).getLong(1 + Integer.BYTES);
            counts.add(space, key, Bytes.wrap(padded(record)), -1, OptionalLong.of(size));
        } else if (record != null) {
            counts.add(space, key, Bytes.wrap(record), -1);
        }
    }

    private static boolean isSummary(byte[] record) {
        return record.length > 0 && record[0] == SUMMARY;
    }

    private byte @Nullable [] find(Space space, Bytes key, boolean needsContent, Supplier<byte @Nullable []> store) {
        if (space == Space.KEYS && filter.excludes(key)) {
            return null;
        }
        if (space == Space.PAGES && dropped.contains(key)) {
            return store.get();
        }
        byte[] record = space.isClientData() ? new Entry(space, key).get() : UNKNOWN;
        if (isUnknown(record) || (needsContent && record != null && isSummary(record))) {
            record = store.get();
            if (space == Space.KEYS && record == null) {
                filter.missed();
            }
        }
        return record;
    }

    private static byte[] padded(byte[] summary) {
        return Arrays.copyOfRange(
                summary,
                SUMMARY_HEADER_BYTES,
                SUMMARY_HEADER_BYTES + ByteBuffer.wrap(summary).getInt(1));
    }

    /** Reads the cache as it was at one time. Not thread-safe. */
    public interface Reader {
        byte @Nullable [] read(Space space, Bytes key);

        /** Lets it continue after the first write since that time, whose keys the caller will not ask for. */
        default void skipNextWrite() {}
    }

    /**
     * Returns a reader of the cache as it is now, which finds every record unknown after the next write. No write may be
     * in progress.
     *
     * @param isCurrent whether the replica still has these keys
     */
    public Reader asOfNow(BooleanSupplier isCurrent) {
        long before = version.get();
        return new Reader() {
            private long last = before;

            @Override
            public byte @Nullable [] read(Space space, Bytes key) {
                byte[] record = version.get() <= last ? find(space, key, true, () -> UNKNOWN) : UNKNOWN;
                return version.get() <= last && isCurrent.getAsBoolean() ? record : UNKNOWN;
            }

            @Override
            public void skipNextWrite() {
                last = before + 2;
            }
        };
    }

    /** Returns the cached record, or else caches the store's record unless a write may have replaced it meanwhile. */
    public byte @Nullable [] read(Space space, Bytes key, Supplier<byte @Nullable []> store) {
        long before = version.get();
        return find(space, key, true, () -> {
            byte[] record = store.get();
            if (space.isClientData() && !isUnknown(record) && before % 2 == 0) {
                Entry entry = new Entry(space, key);
                synchronized (entry.shard) {
                    if (version.get() == before) {
                        entry.shard.put(entry.hash, entry.key, record == null ? Bytes.EMPTY : Bytes.wrap(record));
                    }
                }
            }
            return record;
        });
    }

    /** Caches a record that a scan has found. No write may be in progress. */
    public void prewarm(Space space, Bytes key, Bytes record) {
        Entry entry = new Entry(space, key);
        entry.shard.put(entry.hash, entry.key, record);
    }

    /**
     * Runs a write to the store, and caches its changes. If it fails, the replica's cache is cleared.
     *
     * @param changes without the pages of a collection that they drop
     * @param write must {@link #remove}, {@link #dropPages} or {@link #clear} whatever else it deletes
     */
    public <T> T write(List<StoredChange> changes, long nowNanos, Supplier<T> write) {
        version.incrementAndGet();
        boolean succeeded = false;
        try {
            discardIfUnread(nowNanos);
            T result = write.get();
            for (StoredChange change : changes) {
                apply(change);
                updateFilter(change);
            }
            succeeded = true;
            return result;
        } finally {
            if (!succeeded) {
                // Even a write that fails may have stored its keys.
                changes.forEach(this::updateFilter);
                clear();
            }
            version.incrementAndGet();
        }
    }

    private void discardIfUnread(long nowNanos) {
        if (isReadSinceWrite) {
            isReadSinceWrite = false;
            readNanos = nowNanos;
        } else if (nowNanos - readNanos > UNREAD_NANOS && isRead.compareAndSet(true, false)) {
            discardEntries();
        }
    }

    private void updateFilter(StoredChange change) {
        if (change.space() == Space.KEYS && !change.isDeletion()) {
            filter.add(change.bytes().view(0, change.keyLength()));
        } else if (change.space() == Space.KEYS) {
            filter.deleted(change.bytes().view(0, change.keyLength()));
        }
    }

    /** A deleted key often returns, but a deleted page never does. */
    private void apply(StoredChange change) {
        Bytes key = change.bytes().view(0, change.keyLength());
        if (change.space() == Space.PAGES && change.isDeletion()) {
            remove(Space.PAGES, key);
        } else if (change.space().isClientData()) {
            Entry entry = new Entry(change.space(), key);
            entry.shard.put(entry.hash, entry.key, entry.valueOf(change.encodedRecord()));
        }
    }

    public void remove(Space space, Bytes key) {
        Entry entry = new Entry(space, key);
        entry.shard.remove(entry.hash, entry.key);
    }

    /** Removes pages without visiting them, and keeps those of other collections. */
    public void dropPages(KeyRanges pages) {
        dropped = dropped.union(pages);
        if (dropped.bounds().size() > 2 * MAX_DROPPED_RANGES) {
            clearPages();
        } else {
            cache.discard(pagesPrefix.get(), dropped);
        }
    }

    private void clearPages() {
        cache.discard(pagesPrefix.getAndSet(cache.newPrefix()));
        // Only now, so that no reader finds an obsolete entry under the old prefix.
        dropped = KeyRanges.NONE;
    }

    private AtomicLong prefix(Space space) {
        return space == Space.PAGES ? pagesPrefix : keysPrefix;
    }

    public void clear() {
        filter.cleared();
        discardEntries();
    }

    private void discardEntries() {
        cache.discard(keysPrefix.getAndSet(cache.newPrefix()));
        clearPages();
    }

    /** The replica is gone. */
    public void discard() {
        filter.discard();
        cache.discard(keysPrefix.get());
        cache.discard(pagesPrefix.get());
    }
}
