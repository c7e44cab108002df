package io.quorate.core.watch;

import io.quorate.api.Bytes;
import io.quorate.api.KeyChange;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The changes of a cluster's keys, put together from those of its partitions. Changes of one partition, and so of one
 * key, come in the order of the log. There is no particular order among partitions.
 *
 * <p>The {@link #position} covers exactly what was given out, so whoever continues from there misses nothing and gets
 * nothing twice. While too much waits to be taken, what arrives is dropped and asked for again. Used by one thread.
 */
public final class ClusterWatch {
    /** If more than this waits to be taken, nothing further is kept. */
    static final int MAX_BUFFERED_BYTES = 1 << 20;

    private static final int MIN_REQUEST_BYTES = 16 << 10;
    private static final int MAX_REQUEST_BYTES = 256 << 10;

    /**
     * A change, and the position of the watch once the change was taken.
     *
     * @param partition of the key
     */
    public record Delivery(KeyChange change, int partition, WatchPosition position) {}

    private record Reply(int partition, WatchOutcome.Changes changes, long bytes) {}

    private final WatchScope scope;
    private final Bytes prefix;
    private final int waitMillis;
    private final int requestBytes;
    private final boolean[] started;
    private final Deque<Integer> pending = new ArrayDeque<>();
    private final List<Integer> notServed = new ArrayList<>();
    private final Deque<Reply> buffered = new ArrayDeque<>();
    private WatchPosition position;
    private Optional<WatchOutcome.NotServed> failure = Optional.empty();
    private int notStarted;
    private int delivered;
    private boolean closed;
    private long bufferedBytes;

    /**
     * @param from where to continue; empty to begin where each partition is now
     * @param waitMillis how long a partition waits for a change before it answers that there was none
     */
    public ClusterWatch(WatchScope scope, Bytes prefix, Optional<WatchPosition> from, int waitMillis) {
        this.scope = scope;
        this.prefix = prefix;
        this.waitMillis = waitMillis;
        this.requestBytes = Math.clamp(MAX_BUFFERED_BYTES / scope.count(), MIN_REQUEST_BYTES, MAX_REQUEST_BYTES);
        this.position = from.orElseGet(() -> WatchPosition.unknown(scope));
        this.started = new boolean[scope.count()];
        this.notStarted = scope.count();
        for (int i = 0; i < scope.count(); i++) {
            pending.add(scope.first() + i);
        }
    }

    /** The requests to send now; {@link #onReply} takes the answer to each. */
    public List<WatchRequest> nextRequests() {
        List<WatchRequest> requests = new ArrayList<>();
        while (!closed && failure.isEmpty() && bufferedBytes < MAX_BUFFERED_BYTES && !pending.isEmpty()) {
            int partition = pending.removeFirst();
            requests.add(new WatchRequest(
                    partition,
                    prefix,
                    position.after(partition),
                    position.items(partition),
                    requestBytes,
                    hasStarted(partition) ? waitMillis : 0));
        }
        return requests;
    }

    private boolean hasStarted(int partition) {
        return started[partition - scope.first()];
    }

    /**
     * Takes the answer to a request.
     *
     * @param mayBuffer whether there is room for changes that nobody takes at once; otherwise they are asked for again
     */
    public void onReply(int partition, WatchOutcome outcome, boolean mayBuffer) {
        if (closed) {
            return;
        }
        switch (outcome) {
            case WatchOutcome.Changes changes -> add(partition, changes, mayBuffer);
            case WatchOutcome.NotServed rejection -> {
                if (!rejection.problem().retryable()
                        || position.after(partition).isEmpty()) {
                    failure = failure.or(() -> Optional.of(rejection));
                } else {
                    notServed.add(partition);
                    markStarted(partition);
                }
            }
        }
    }

    private void add(int partition, WatchOutcome.Changes changes, boolean mayBuffer) {
        markStarted(partition);
        if (changes.changes().isEmpty()) {
            boolean isAhead = position.after(partition)
                    .filter(after -> after.index() > changes.upTo().index())
                    .isPresent();
            if (!isAhead) {
                position = position.with(partition, changes.upTo(), 0);
            }
            pending.addLast(partition);
        } else if (bufferedBytes >= MAX_BUFFERED_BYTES) {
            pending.addLast(partition);
        } else if (!mayBuffer) {
            notServed.add(partition);
        } else {
            long bytes = changes.changes().stream().mapToLong(KeyChange::bytes).sum();
            bufferedBytes += bytes;
            buffered.addLast(new Reply(partition, changes, bytes));
        }
    }

    private void markStarted(int partition) {
        if (!hasStarted(partition)) {
            started[partition - scope.first()] = true;
            notStarted--;
        }
    }

    /** The next change, if there is one. */
    public Optional<Delivery> next() {
        if (buffered.isEmpty()) {
            return Optional.empty();
        }
        Reply reply = buffered.getFirst();
        List<KeyChange> changes = reply.changes().changes();
        KeyChange change = changes.get(delivered++);
        if (delivered == changes.size()) {
            position = position.with(reply.partition(), reply.changes().upTo(), 0);
            buffered.removeFirst();
            bufferedBytes -= reply.bytes();
            delivered = 0;
            pending.addLast(reply.partition());
        } else {
            position = position.with(reply.partition(), change.revision(), change.item() + 1);
        }
        return Optional.of(new Delivery(change, reply.partition(), position));
    }

    /** Asks the partitions again that did not answer. */
    public void retry() {
        pending.addAll(notServed);
        notServed.clear();
    }

    /**
     * Whether every partition has said where it begins or continues, so that whatever is written from now on is given
     * out.
     */
    public boolean hasStarted() {
        return notStarted == 0;
    }

    /** The position of the watch; everything before it was given out. */
    public WatchPosition position() {
        return position;
    }

    /** Whether all changes of the last entry seen of the partition were given out. */
    public boolean isAtEntryBoundary(int partition) {
        return position.items(partition) == 0;
    }

    /** How many partitions did not answer when they were last asked. */
    public int notServed() {
        return notServed.size();
    }

    /** Estimate of the bytes of changes that wait to be taken. */
    public long bufferedBytes() {
        return bufferedBytes;
    }

    /** Ends the watch. What is kept is dropped, and answers that are still to come change nothing. */
    public void close() {
        closed = true;
        buffered.clear();
        bufferedBytes = 0;
        pending.clear();
        notServed.clear();
    }

    /** Why the watch cannot continue; empty if it can. */
    public Optional<WatchOutcome.NotServed> failure() {
        return failure;
    }
}
