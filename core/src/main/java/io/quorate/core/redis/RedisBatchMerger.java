package io.quorate.core.redis;

import io.quorate.core.access.Caller;
import io.quorate.core.key.Database;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds one {@link RedisBatch} from the commands that different connections have for a partition in one event loop
 * iteration. They then share a message, a retry session and its record, and a lease check.
 *
 * <p>A connection has one part per partition in flight, so merged parts are concurrent and may run in any order. The
 * leader may stop after any atomic command. The parts that it has not reached are sent again.
 */
public final class RedisBatchMerger {
    static final int MAX_MERGED_COMMANDS = 64;

    /** A larger part would gain nothing, and delay the others. */
    public static final int MAX_PART_BYTES = 4 << 10;

    public interface Scheduler {
        /** @param millis 0 for the end of this event loop iteration */
        void after(long millis, Runnable step);
    }

    /**
     * What merged parts must have in common, besides their partition.
     *
     * @param sender on whose behalf they run
     */
    public record Kind(Database database, boolean writes, Caller sender) {}

    /** Consecutive atomic commands of one connection. It can be added again once it has ended. */
    public abstract static class Part {
        private @Nullable Kind kind;
        private int size;
        private @Nullable Part next;

        /** In the first part of an open batch: its last part, its size, and the partition's next open batch. */
        private Part last = this;

        private int batchSize;

        private @Nullable Part otherKind;

        /** Returns the part with this atomic command of the batch in flight that starts with this part. */
        protected final Part partWith(int command) {
            Part part = this;
            for (int end = size; end <= command; end += part.size) {
                part = Objects.requireNonNull(part.next);
            }
            return part;
        }

        protected abstract int partition();

        protected abstract void addCommandsTo(List<AtomicCommand> batch);

        /** Sends a batch that starts with this part's commands, and passes its outcome to {@link #distribute}. */
        protected abstract void send(List<AtomicCommand> batch);

        /** If the batch is {@linkplain RedisOutcome.Done done}, this range of its replies answers the first commands. */
        protected abstract void ended(RedisOutcome outcome, int from, int to);
    }

    private final Scheduler scheduler;

    /** The first part of each batch that has not been sent. */
    private final Deque<Part> unsent = new ArrayDeque<>();

    private @Nullable Part[] openByPartition = {};
    private boolean isFlushScheduled;

    public RedisBatchMerger(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** @param kind null if the part needs a batch of its own */
    public void add(Part part, int size, @Nullable Kind kind) {
        part.kind = kind;
        part.size = size;
        int partition = part.partition();
        if (partition >= openByPartition.length) {
            openByPartition = Arrays.copyOf(openByPartition, 2 * partition + 1);
        }
        Part first = kind == null ? null : openByPartition[partition];
        while (first != null && !Objects.equals(first.kind, kind)) {
            first = first.otherKind;
        }
        if (first != null && first.batchSize + size <= MAX_MERGED_COMMANDS) {
            first.last.next = part;
            first.last = part;
            first.batchSize += size;
        } else {
            part.batchSize = size;
            part.otherKind = openByPartition[partition];
            openByPartition[partition] = part;
            unsent.addLast(part);
        }
        if (!isFlushScheduled) {
            isFlushScheduled = true;
            scheduler.after(0, this::flush);
        }
    }

    private void flush() {
        for (Part first = unsent.pollFirst(); first != null; first = unsent.pollFirst()) {
            openByPartition[first.partition()] = null;
            first.otherKind = null;
            first.last = first;
            List<AtomicCommand> batch = new ArrayList<>(first.batchSize);
            for (Part part = first; part != null; part = part.next) {
                part.addCommandsTo(batch);
            }
            first.send(batch);
        }
        isFlushScheduled = false;
    }

    /** Sends the other parts of a batch again, because it has been cut down to a command of this one, which has to wait. */
    public void shortened(Part first) {
        Part part = first.next;
        first.next = null;
        while (part != null) {
            Part following = part.next;
            part.next = null;
            add(part, part.size, part.kind);
            part = following;
        }
    }

    /** Ends the parts of the batch that this part has sent. */
    public void distribute(Part first, RedisOutcome outcome) {
        int answered =
                outcome instanceof RedisOutcome.Done done ? done.replies().size() : Integer.MAX_VALUE;
        int from = 0;
        for (Part part = first; part != null; ) {
            Part following = part.next;
            int to = from + part.size;
            part.next = null;
            if (from < answered) {
                part.ended(outcome, from, Math.min(to, answered));
            } else {
                add(part, part.size, part.kind);
            }
            from = to;
            part = following;
        }
    }
}
