package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One page of the keys of all partitions, ascending, merged from pages of each. A key is given out once it is known
 * that no partition has a lesser one.
 *
 * <p>Whether it ends early or not, it has given out all keys up to the last one, so the next page begins after that.
 * Each partition shows one moment, but not all of them the same one. Not thread-safe.
 */
public final class MergedScan implements PartitionScans {
    /** How many pages are asked for at once. */
    static final int MAX_IN_FLIGHT = 8;

    /** A page ends when its keys and values reach this many bytes; the last record may exceed it. */
    static final int MAX_BYTES = 4 << 20;

    /** If more than this is buffered, the records that are needed last are dropped, and asked for again later. */
    private static final int MAX_BUFFERED_BYTES = 16 << 20;

    private static final int RECORD_BYTES = 128;
    private static final int MIN_REQUEST_BYTES = 4 << 10;
    private static final int MIN_REQUEST_LIMIT = 16;

    private static final class Cursor {
        private final int partition;
        private final Deque<KeyedRecord> buffered = new ArrayDeque<>();
        private Optional<Bytes> next;
        /** Whether the buffered records were dropped. It is still known that there is no key before {@link #next}. */
        private boolean isEvicted;

        Cursor(int partition, Bytes from) {
            this.partition = partition;
            this.next = Optional.of(from);
        }
    }

    private final Bytes prefix;
    private final int limit;
    private final ScanDetail detail;
    private final int requestLimit;
    private final int requestBytes;
    private final Cursor[] cursors;
    private final Deque<Cursor> pending = new ArrayDeque<>();
    /** The parts whose first key is known, by that key. */
    private final TreeMap<Bytes, Cursor> heads = new TreeMap<>();

    /** The parts that have their first key buffered; the last one is needed last. */
    private final TreeMap<Bytes, Cursor> evictable = new TreeMap<>();

    private final List<KeyedRecord> records = new ArrayList<>();
    private long bytes;
    private long bufferedBytes;
    private int inFlight;
    /** How many parts have neither a known first key nor a known end. */
    private int unknown;

    private boolean finished;
    private Optional<ScanOutcome.NotServed> failure = Optional.empty();

    /**
     * @param partitions how many the cluster has
     * @param from the keys are not less than it
     * @param limit the most keys
     * @param detail other than {@link ScanDetail#COUNT}
     */
    public MergedScan(int partitions, Bytes prefix, Bytes from, int limit, ScanDetail detail) {
        this.prefix = prefix;
        this.limit = limit;
        this.detail = detail;
        this.requestLimit = Math.clamp(MIN_REQUEST_LIMIT + 3L * limit / (2L * partitions), 1, limit);
        this.requestBytes = Math.clamp(MAX_BUFFERED_BYTES / partitions, MIN_REQUEST_BYTES, ScanRequest.MAX_BYTES);
        this.cursors = new Cursor[partitions];
        for (int partition = 0; partition < partitions; partition++) {
            cursors[partition] = new Cursor(partition, from);
            pending.addLast(cursors[partition]);
        }
        this.unknown = partitions;
    }

    @Override
    public List<ScanRequest> nextRequests() {
        List<ScanRequest> requests = new ArrayList<>();
        while (!finished && inFlight < MAX_IN_FLIGHT && !pending.isEmpty()) {
            Cursor cursor = pending.removeFirst();
            inFlight++;
            requests.add(new ScanRequest(
                    cursor.partition, prefix, cursor.next.orElseThrow(), requestLimit, requestBytes, detail));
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
            case ScanOutcome.Page page -> add(cursors[partition], page);
            case ScanOutcome.NotServed notServed -> {
                failure = Optional.of(notServed);
                finished = true;
            }
        }
    }

    private void add(Cursor cursor, ScanOutcome.Page page) {
        cursor.next = page.next();
        cursor.buffered.addAll(page.records());
        page.records().forEach(record -> bufferedBytes += size(record));
        updateHead(cursor);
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
        if (cursor.isEvicted) {
            cursor.isEvicted = false;
            unknown++;
            pending.addFirst(cursor);
            return;
        }
        KeyedRecord first = cursor.buffered.removeFirst();
        evictable.remove(first.key());
        bufferedBytes -= size(first);
        records.add(first);
        bytes += first.key().length() + first.record().value().bytes().length();
        unknown++;
        updateHead(cursor);
        finished = records.size() >= limit || bytes >= MAX_BYTES;
    }

    /** Notes the part's first key or its end, or asks for more if neither is known. */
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

    /** Estimate of the bytes that are kept to be given out later. */
    long bufferedBytes() {
        return bufferedBytes;
    }

    /** The records that were given out, ascending. */
    public List<KeyedRecord> records() {
        return records;
    }

    /** The first key that the next page may have; empty when this one is the last. */
    public Optional<Bytes> next() {
        boolean last = failure.isEmpty() && unknown == 0 && heads.isEmpty();
        return last || records.isEmpty()
                ? Optional.empty()
                : Optional.of(records.getLast().key().successor());
    }

    /** Why the scan ended early; empty if it did not. */
    public Optional<ScanOutcome.NotServed> failure() {
        return failure;
    }
}
