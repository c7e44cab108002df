package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Counts the keys with a prefix across all partitions. Not thread-safe. */
public final class CountScan implements PartitionScans {
    private record Step(int partition, Bytes from) {}

    private final Bytes prefix;
    private final ScanDetail detail;
    private final UnaryOperator<ScanOutcome.Page> filter;
    private final Deque<Step> pending = new ArrayDeque<>();
    private int inFlight;
    private long count;
    private long expiring;
    private Optional<ScanOutcome.NotServed> failure = Optional.empty();

    public CountScan(Partitioning partitioning, Bytes prefix) {
        this(partitioning, prefix, ScanDetail.COUNT);
    }

    /** @param detail {@link ScanDetail#KEYS} also counts the keys with a TTL, at the cost of transferring all keys */
    public CountScan(Partitioning partitioning, Bytes prefix, ScanDetail detail) {
        this(partitioning, prefix, detail, UnaryOperator.identity());
    }

    /** @param filter applied to the page of each partition */
    public CountScan(
            Partitioning partitioning, Bytes prefix, ScanDetail detail, UnaryOperator<ScanOutcome.Page> filter) {
        this.filter = filter;
        this.prefix = prefix;
        this.detail = detail;
        for (int partition : PartitionScans.partitionsWith(prefix, partitioning)) {
            pending.addLast(new Step(partition, Bytes.EMPTY));
        }
    }

    @Override
    public List<ScanRequest> nextRequests() {
        List<ScanRequest> requests = new ArrayList<>();
        while (failure.isEmpty() && inFlight < MergedScan.MAX_IN_FLIGHT && !pending.isEmpty()) {
            Step step = pending.removeFirst();
            inFlight++;
            requests.add(new ScanRequest(
                    step.partition(), prefix, step.from(), ScanRequest.MAX_LIMIT, ScanRequest.MAX_BYTES, detail));
        }
        return requests;
    }

    @Override
    public void onReply(int partition, ScanOutcome outcome) {
        inFlight--;
        if (failure.isPresent()) {
            return;
        }
        switch (outcome) {
            case ScanOutcome.Page whole -> {
                ScanOutcome.Page page = filter.apply(whole);
                count += page.count();
                expiring += page.records().stream()
                        .filter(each -> each.record().expiresMillis() != Record.NEVER)
                        .count();
                page.next().ifPresent(next -> pending.addLast(new Step(partition, next)));
            }
            case ScanOutcome.NotServed notServed -> failure = Optional.of(notServed);
        }
    }

    @Override
    public boolean isFinished() {
        return failure.isPresent() || (inFlight == 0 && pending.isEmpty());
    }

    /** Returns the number of keys; valid only if the scan finished without a failure. */
    public long count() {
        return count;
    }

    /** Returns the number of keys with a TTL, if requested. */
    public long expiring() {
        return expiring;
    }

    public Optional<ScanOutcome.NotServed> failure() {
        return failure;
    }
}
