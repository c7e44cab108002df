package io.quorate.core.watch;

import io.quorate.api.Bytes;
import io.quorate.api.KeyChange;
import io.quorate.api.Revision;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.core.message.ClientReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Merges the change streams of a cluster's partitions into one watch. Changes of one partition, and therefore of one
 * key, are delivered in log order. There is no order across partitions.
 *
 * <p>The {@link #position} covers exactly the delivered changes, so a client that resumes from it sees no gaps and no
 * duplicates. While the buffer is full, replies are dropped and requested again later. Not thread-safe.
 */
public final class ClusterWatch {
    static final int MAX_BUFFERED_BYTES = 1 << 20;

    private static final int MIN_REQUEST_BYTES = 16 << 10;
    private static final int MAX_REQUEST_BYTES = 256 << 10;

    /** A change, and the watch position just after it. */
    public record Delivery(KeyChange change, int partition, WatchPosition position) {}

    private record Reply(int partition, WatchOutcome.Changes changes, List<Revision> entries, long bytes) {}

    private final WatchScope scope;
    private final Bytes prefix;
    private final int waitMillis;
    private final int requestBytes;

    /** By the partition's offset in the scope. */
    private final BitSet notStarted = new BitSet();

    private final Deque<Integer> pending = new ArrayDeque<>();
    private final List<Integer> notServed = new ArrayList<>();
    private final Deque<Reply> buffered = new ArrayDeque<>();
    private WatchPosition position;
    private Optional<WatchOutcome.NotServed> failure = Optional.empty();
    private int delivered;
    private boolean closed;
    private long bufferedBytes;

    /**
     * @param from the position to resume from; empty to start at the current end of each partition
     * @param waitMillis the long-poll timeout of each request
     */
    public ClusterWatch(WatchScope scope, Bytes prefix, Optional<WatchPosition> from, int waitMillis) {
        this.scope = scope;
        this.prefix = prefix;
        this.waitMillis = waitMillis;
        this.requestBytes = Math.clamp(MAX_BUFFERED_BYTES / scope.count(), MIN_REQUEST_BYTES, MAX_REQUEST_BYTES);
        this.position = from.orElseGet(() -> WatchPosition.unknown(scope));
        notStarted.set(0, scope.count());
        for (int i = 0; i < scope.count(); i++) {
            pending.add(scope.first() + i);
        }
    }

    /** Returns the requests to send now. Pass each reply to {@link #onReply}. */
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
                    notStarted.get(partition - scope.first()) ? 0 : waitMillis));
        }
        return requests;
    }

    /** @param mayBuffer whether memory is available for the changes; otherwise they are requested again later */
    public void onReply(int partition, ClientReply.Watched reply, boolean mayBuffer) {
        if (closed) {
            return;
        }
        switch (reply.outcome()) {
            case WatchOutcome.Changes changes -> add(partition, changes, reply.entries(), mayBuffer);
            case WatchOutcome.NotServed rejection -> {
                if (!rejection.problem().retryable()
                        || position.after(partition).isEmpty()) {
                    failure = failure.or(() -> Optional.of(rejection));
                } else {
                    notServed.add(partition);
                    notStarted.clear(partition - scope.first());
                }
            }
        }
    }

    private void add(int partition, WatchOutcome.Changes changes, List<Revision> entries, boolean mayBuffer) {
        notStarted.clear(partition - scope.first());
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
            buffered.addLast(new Reply(partition, changes, entries, bytes));
        }
    }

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
            Revision entry = reply.entries().isEmpty()
                    ? change.revision()
                    : reply.entries().get(delivered - 1);
            position = position.with(reply.partition(), entry, change.item() + 1);
        }
        return Optional.of(new Delivery(change, reply.partition(), position));
    }

    /** Schedules new requests for the partitions whose last request failed. */
    public void retry() {
        pending.addAll(notServed);
        notServed.clear();
    }

    /** Whether every partition's start position is known, so that all later writes will be delivered. */
    public boolean hasStarted() {
        return notStarted.isEmpty();
    }

    public WatchPosition position() {
        return position;
    }

    /** Whether all changes of the partition's last delivered entry have been delivered. */
    public boolean isAtEntryBoundary(int partition) {
        return position.items(partition) == 0;
    }

    /** Returns the number of partitions whose last request failed. */
    public int notServed() {
        return notServed.size();
    }

    public long bufferedBytes() {
        return bufferedBytes;
    }

    /** Drops the buffered changes. Later replies are ignored. */
    public void close() {
        closed = true;
        buffered.clear();
        bufferedBytes = 0;
        pending.clear();
        notServed.clear();
    }

    public Optional<WatchOutcome.NotServed> failure() {
        return failure;
    }
}
