package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanRequest;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.redis.Glob;
import io.quorate.core.scan.OmittedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds one page of a scan. */
final class PageBuilder {
    /** The maximum number of keys examined per page, including deleted and expired ones. */
    static final int MAX_EXAMINED = 20_000;

    /** The maximum number of deleted keys per page, in the memtables and in the store together. */
    static final int MAX_TOMBSTONES = 8_192;

    /** The maximum number of bytes examined per page, whether or not they are returned. */
    static final int MAX_BYTES_EXAMINED = 4 << 20;

    /** The maximum {@linkplain Glob#maxSteps steps} of matching per page. */
    private static final long MAX_STEPS = 50_000_000;

    private static final int RECORD_BYTES = 64;

    private final ScanRequest request;
    private final KeyPrefix prefix;
    private final Database first;
    private final @Nullable Glob glob;
    private final long logTimeMillis;
    private final List<KeyedRecord> records = new ArrayList<>();
    private int count;
    private int examined;
    private int tombstones;
    private long bytes;
    private long bytesExamined;
    private long steps;
    private long expiresMillis = Record.NEVER;

    /** @param pattern empty for all keys */
    PageBuilder(ScanRequest request, Bytes pattern, long logTimeMillis) {
        this.glob = pattern.isEmpty() ? null : new Glob(pattern);
        this.request = request;
        this.prefix = new KeyPrefix(request.prefix(), true);
        this.first = Database.of(request.start());
        this.logTimeMillis = logTimeMillis;
    }

    /**
     * Whether the key belongs to the next page. An unsharded database always starts a page, so that a scan of the sharded one
     * can skip it.
     */
    boolean endsBefore(Bytes key, Lookup state) {
        return isFull() || (state instanceof Lookup.Found && startsDatabase(Database.of(key)));
    }

    private boolean startsDatabase(Database database) {
        return !database.isSharded() && !database.equals(first);
    }

    private boolean isFull() {
        return count >= request.limit()
                || bytes >= request.maxBytes()
                || examined >= MAX_EXAMINED
                || steps >= MAX_STEPS
                || isFullOfTombstones()
                || bytesExamined >= MAX_BYTES_EXAMINED;
    }

    boolean isFullOfTombstones() {
        return tombstones >= MAX_TOMBSTONES;
    }

    /** Counts the tombstones that the store has crossed. */
    void crossed(int stored) {
        tombstones += stored;
    }

    void examine(Bytes key, Lookup state) {
        examined++;
        tombstones += state instanceof Lookup.Found ? 0 : 1;
        bytesExamined += state instanceof Lookup.Found(Record found) ? bytes(key, found) : key.length();
        if (state instanceof Lookup.Found(Record record)
                && !record.expiredAt(logTimeMillis)
                && (prefix.contains(key) || isProbedMarker(key))
                && matches(key)) {
            count++;
            expiresMillis = Math.min(expiresMillis, record.expiresMillis());
            if (request.detail() != ScanDetail.COUNT) {
                boolean omitsValue = request.detail() == ScanDetail.KEYS
                        && CollectionType.of(record.value()).isEmpty();
                add(key, omitsValue ? OmittedValues.of(record) : StoredCollection.summarize(record));
            }
        }
    }

    /** A gateway of release 0.6.0 skips a database only if it finds its marker, with a page of one byte. */
    private boolean isProbedMarker(Bytes key) {
        return request.maxBytes() == 1 && InternalRecord.MARKER.is(key);
    }

    /** The gateway matches the names of escaped keys, and reports a match that gives up. */
    private boolean matches(Bytes key) {
        steps += glob == null ? 0 : glob.maxSteps(key);
        return glob == null || glob.matches(key) || glob.hasGivenUp() || Database.isEscaped(key);
    }

    private void add(Bytes key, Record record) {
        records.add(new KeyedRecord(key, record));
        bytes += bytes(key, record);
    }

    /** Returns an upper estimate of the record's size in a response. */
    private static long bytes(Bytes key, Record record) {
        return key.length() + record.bytes() + RECORD_BYTES;
    }

    ScannedPage build(Optional<Bytes> next) {
        return new ScannedPage(List.copyOf(records), count, next, expiresMillis);
    }
}
