package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Counts the keys of all partitions that begin with a prefix. Not thread-safe. */
public final class CountScan implements PartitionScans {
    private record Step(int partition, Bytes from) {}

    private final Bytes prefix;
    private final ScanDetail detail;
    private final Deque<Step> pending = new ArrayDeque<>();
    private int inFlight;
    private long count;
    private long expiring;
    private Optional<ScanOutcome.NotServed> failure = Optional.empty();

    /** @param partitions how many the cluster has */
    public CountScan(int partitions, Bytes prefix) {
        this(partitions, prefix, ScanDetail.COUNT);
    }

    /**
     * Counts the keys, and if wanted those that expire.
     *
     * @param detail {@link ScanDetail#KEYS} to learn how many expire as well, for which all keys are sent here
     */
    public CountScan(int partitions, Bytes prefix, ScanDetail detail) {
        this.prefix = prefix;
        this.detail = detail;
        for (int partition = 0; partition < partitions; partition++) {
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
            case ScanOutcome.Page page -> {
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

    /** How many keys there are; valid only if the scan ended without a failure. */
    public long count() {
        return count;
    }

    /** How many of the keys expire, if that was asked for. */
    public long expiring() {
        return expiring;
    }

    /** Why the scan ended early; empty if it did not. */
    public Optional<ScanOutcome.NotServed> failure() {
        return failure;
    }
}
