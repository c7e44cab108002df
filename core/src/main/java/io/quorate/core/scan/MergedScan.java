package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Partitioning;
import io.quorate.api.Revision;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.key.LongKeys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Produces one page of keys in ascending order by a k-way merge of pages from all partitions. A key is emitted once no
 * partition can have a smaller one.
 *
 * <p>Even after a failure, all keys up to the last emitted one have been emitted, so the next page can start after it.
 *
 * <p>Each partition is read at one point in time, but not all at the same one. If a partition needs a second request and
 * has changed since the first, it is read again in one request of the largest size. If that is not enough, the page ends
 * there. A scan with delimiters is exempt, because it needs a request for each group. Not thread-safe.
 */
public final class MergedScan implements PartitionScans {
    static final int MAX_IN_FLIGHT = 8;

    /** A page ends when its keys and values reach this many bytes; the last record may exceed it. */
    static final int MAX_BYTES = 4 << 20;

    /** Above this limit, the buffered records that are needed last are evicted and requested again later. */
    private static final int MAX_BUFFERED_BYTES = 16 << 20;

    private static final int RECORD_BYTES = 128;
    private static final int MIN_REQUEST_BYTES = 4 << 10;
    private static final int MIN_REQUEST_LIMIT = 16;

    private static final class Cursor {
        private final int partition;
        private final Deque<KeyedRecord> buffered = new ArrayDeque<>();
        private Optional<Bytes> next;
        /**
         * Whether the buffered records were evicted. The partition is still known to have no key before {@link #next}.
         */
        private boolean isEvicted;

        /** The partition's applied entry in the replies so far; null before the first. */
        private @Nullable Revision applied;

        /** Whether requests have the largest size. */
        private boolean isEnlarged;

        /** Whether the keys from {@link #next} on belong to a later state of the partition. */
        private boolean hasChanged;

        Cursor(int partition, Bytes from) {
            this.partition = partition;
            this.next = Optional.of(from);
        }
    }

    private final Bytes prefix;
    private final Bytes start;
    private final int limit;
    private final ScanDetail detail;
    private final Delimiters delimiters;
    private final UnaryOperator<ScanOutcome.Page> filter;
    private final int requestLimit;
    private final int requestBytes;
    private final Cursor[] cursors;
    private final Deque<Cursor> pending = new ArrayDeque<>();
    /** The cursors whose first key is known, by that key. */
    private final TreeMap<Bytes, Cursor> heads = new TreeMap<>();

    /** The cursors that have their first key buffered, by that key. The last one is evicted first. */
    private final TreeMap<Bytes, Cursor> evictable = new TreeMap<>();

    private final List<KeyedRecord> records = new ArrayList<>();

    /** The cursor of each emitted record. */
    private final List<Cursor> sources = new ArrayList<>();

    /** The keys below this are in the group of the last emitted key, and are skipped. */
    private Bytes floor = Bytes.EMPTY;

    private int maxPageBytes = MAX_BYTES;
    private long bytes;
    private long bufferedBytes;
    private int inFlight;
    /** The number of cursors with neither a known first key nor a known end. Keys are emitted only while this is 0. */
    private int unknown;

    private boolean finished;
    private Optional<ScanOutcome.NotServed> failure = Optional.empty();

    /**
     * @param from the inclusive lower bound of the keys
     * @param detail anything but {@link ScanDetail#COUNT}
     */
    public MergedScan(Partitioning partitioning, Bytes prefix, Bytes from, int limit, ScanDetail detail) {
        this(partitioning, prefix, from, limit, detail, Delimiters.NONE, UnaryOperator.identity());
    }

    /**
     * Creates a scan that emits only the first key of each group, without reading the others.
     *
     * @param filter applied to the page of each partition
     */
    public MergedScan(
            Partitioning partitioning,
            Bytes prefix,
            Bytes from,
            int limit,
            ScanDetail detail,
            Delimiters delimiters,
            UnaryOperator<ScanOutcome.Page> filter) {
        this.filter = filter;
        this.delimiters = delimiters;
        int[] asked = PartitionScans.partitionsWith(prefix, partitioning);
        this.prefix = prefix;
        this.start = from;
        this.limit = limit;
        this.detail = detail;
        this.requestLimit = Math.clamp(MIN_REQUEST_LIMIT + 3L * limit / (2L * asked.length), 1, limit);
        this.requestBytes = Math.clamp(MAX_BUFFERED_BYTES / asked.length, MIN_REQUEST_BYTES, ScanRequest.MAX_BYTES);
        this.cursors = new Cursor[partitioning.partitions()];
        for (int partition : asked) {
            cursors[partition] = new Cursor(partition, from);
            cursors[partition].isEnlarged = asked.length == 1;
            pending.addLast(cursors[partition]);
        }
        this.unknown = asked.length;
    }

    /** Allows a larger page, for a reader that needs all keys. Each further page asks every partition again. */
    public MergedScan large() {
        maxPageBytes = MAX_BUFFERED_BYTES;
        return this;
    }

    @Override
    public List<ScanRequest> nextRequests() {
        List<ScanRequest> requests = new ArrayList<>();
        while (!finished && inFlight < MAX_IN_FLIGHT && !pending.isEmpty()) {
            Cursor cursor = pending.removeFirst();
            inFlight++;
            Bytes from = Collections.max(List.of(cursor.next.orElseThrow(), floor));
            int maxKeys = cursor.isEnlarged ? limit : requestLimit;
            int maxBytes = cursor.isEnlarged ? ScanRequest.MAX_BYTES : requestBytes;
            requests.add(new ScanRequest(cursor.partition, prefix, from, maxKeys, maxBytes, detail));
        }
        return requests;
    }

    @Override
    public void onReply(int partition, ScanOutcome outcome) {
        inFlight--;
        if (finished) {
            return;
        }
        switch (outcome) {
            case ScanOutcome.Page page -> add(cursors[partition], filter.apply(page));
            case ScanOutcome.NotServed notServed -> {
                failure = Optional.of(notServed);
                finished = true;
            }
        }
    }

    private void add(Cursor cursor, ScanOutcome.Page page) {
        if (cursor.applied == null
                || cursor.applied.equals(page.served().applied())
                || !delimiters.equals(Delimiters.NONE)) {
            cursor.applied = page.served().applied();
            cursor.next = page.next();
            cursor.buffered.addAll(page.records());
            page.records().forEach(record -> bufferedBytes += size(record));
            updateHead(cursor);
        } else if (cursor.isEnlarged) {
            cursor.hasChanged = true;
            heads.put(cursor.next.orElseThrow(), cursor);
            unknown--;
        } else {
            readAgain(cursor);
        }
        while (!finished && unknown == 0) {
            if (heads.isEmpty()) {
                finished = true;
            } else {
                emit(heads.pollFirstEntry().getValue());
            }
        }
        while (bufferedBytes > MAX_BUFFERED_BYTES && evictable.size() > 1) {
            evict(evictable.pollLastEntry().getValue());
        }
    }

    /** Takes back the emitted records, and discards those of the cursor. */
    private void readAgain(Cursor changed) {
        while (!records.isEmpty()) {
            KeyedRecord last = records.removeLast();
            Cursor source = sources.removeLast();
            if (source != changed) {
                unread(source, last);
            }
        }
        floor = Bytes.EMPTY;
        bytes = 0;
        changed.next = Optional.of(start);
        changed.applied = null;
        changed.isEnlarged = true;
        pending.addLast(changed);
    }

    private void unread(Cursor cursor, KeyedRecord record) {
        Optional<Bytes> head = cursor.buffered.isEmpty()
                ? cursor.next
                : Optional.of(cursor.buffered.getFirst().key());
        head.ifPresent(heads::remove);
        head.ifPresent(evictable::remove);
        cursor.isEvicted = false;
        cursor.hasChanged = false;
        cursor.buffered.addFirst(record);
        bufferedBytes += size(record);
        unknown++;
        updateHead(cursor);
    }

    private void evict(Cursor cursor) {
        cursor.next = Optional.of(cursor.buffered.getFirst().key());
        cursor.buffered.forEach(record -> bufferedBytes -= size(record));
        cursor.buffered.clear();
        cursor.isEvicted = true;
    }

    private static long size(KeyedRecord record) {
        return (long) record.key().length() + record.record().value().bytes().length() + RECORD_BYTES;
    }

    private void emit(Cursor cursor) {
        if (cursor.isEvicted || cursor.hasChanged) {
            // An empty page continues, because the earlier state only covers keys before its first one.
            finished = cursor.hasChanged && !records.isEmpty();
            cursor.applied = cursor.hasChanged ? null : cursor.applied;
            cursor.isEvicted = false;
            cursor.hasChanged = false;
            unknown++;
            pending.addFirst(cursor);
            return;
        }
        KeyedRecord first = cursor.buffered.removeFirst();
        evictable.remove(first.key());
        bufferedBytes -= size(first);
        if (first.key().compareTo(floor) >= 0) {
            records.add(first);
            sources.add(cursor);
            bytes += first.key().length() + first.record().value().bytes().length();
            floor = delimiters.after(prefix, first.key());
        }
        unknown++;
        updateHead(cursor);
        finished = records.size() >= limit || bytes >= maxPageBytes;
    }

    /** Records the cursor's first key or its end, or schedules another request if neither is known. */
    private void updateHead(Cursor cursor) {
        if (!cursor.buffered.isEmpty()) {
            Bytes first = cursor.buffered.getFirst().key();
            heads.put(first, cursor);
            evictable.put(first, cursor);
            unknown--;
        } else if (cursor.next.isEmpty()) {
            unknown--;
        } else {
            pending.addLast(cursor);
        }
    }

    @Override
    public boolean isFinished() {
        return finished;
    }

    long bufferedBytes() {
        return bufferedBytes;
    }

    /** Returns the emitted records in key order. */
    public List<KeyedRecord> records() {
        return records;
    }

    /** Returns the lower bound of the next page, or empty if this page is the last. */
    public Optional<Bytes> next() {
        boolean last = failure.isEmpty() && unknown == 0 && heads.isEmpty();
        return last || records.isEmpty()
                ? Optional.empty()
                : Optional.of(LongKeys.isLong(floor) ? shortFloor() : floor);
    }

    /** Returns the shortest position between the floor and the keys that remain, so that a cursor fits into a URL if it can. */
    private Bytes shortFloor() {
        return Arrays.stream(cursors)
                .filter(Objects::nonNull)
                .flatMap(cursor -> cursor.buffered.isEmpty()
                        ? cursor.next.stream()
                        : Stream.of(cursor.buffered.getFirst().key()))
                .min(Comparator.naturalOrder())
                .filter(first -> first.compareTo(floor) > 0)
                .map(first -> first.slice(0, first.commonPrefixLength(floor) + 1))
                .orElse(floor);
    }

    public Optional<ScanOutcome.NotServed> failure() {
        return failure;
    }
}
