package io.quorate.core.replica.copy;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Entry;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.evaluation.LongEvaluation;
import io.quorate.core.replica.evaluation.SnapshotRead;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The snapshots that a leader keeps for exports and mirrors, until they are idle or its term ends (ADR 86). */
public final class PinnedSnapshots implements LeaderComponent {
    /** A further snapshot replaces the one that would end first. */
    private static final int MAX_SNAPSHOTS = 64;

    private static final int MAX_QUEUED_READS = 256;

    private static final long PROGRESS_NANOS = 250 * Now.NANOS_PER_MILLI;

    private record Read(LongEvaluation.Input input, Runnable progress, Consumer<Optional<Reply>> callback) {}

    private static final class Snapshot {
        final Bytes prefix;
        final long index;
        final long idleNanos;
        final SnapshotRead task;
        final Deque<Read> reads = new ArrayDeque<>();

        /** Receives the reply of the current run; null while there is none. */
        @Nullable Consumer<Optional<Reply>> running = _ -> {};

        Runnable progress = () -> {};
        long progressNanos;
        long endNanos;

        Snapshot(Bytes prefix, Entry start, long idleNanos) {
            this.prefix = prefix;
            this.index = start.index();
            this.idleNanos = idleNanos;
            this.task = new SnapshotRead(start);
        }
    }

    private final Replica replica;
    private final WorkerContext context;
    private final Map<Bytes, Snapshot> snapshots = new LinkedHashMap<>();

    public PinnedSnapshots(Replica replica, WorkerContext context) {
        this.replica = replica;
        this.context = context;
    }

    /** Keeps the state after the last entry of the log, which is not applied yet. No key with the prefix may be locked. */
    public void open(Bytes id, Bytes prefix, long idleMillis) {
        if (snapshots.containsKey(id)) {
            return;
        }
        if (snapshots.size() == MAX_SNAPSHOTS) {
            close(Collections.min(snapshots.values(), Comparator.comparingLong(each -> each.endNanos)));
        }
        Snapshot snapshot =
                new Snapshot(prefix, replica.log.entryAt(replica.log.last().index()), idleMillis * Now.NANOS_PER_MILLI);
        snapshots.put(id, snapshot);
        advance(snapshot);
    }

    public void applied(Entry entry) {
        if (snapshots.isEmpty()) {
            return;
        }
        for (Snapshot each : snapshots.values()) {
            if (each.index == entry.index()) {
                replica.flush();
                replica.store.submit(new Effect.RunTask(replica.partition, each.task));
            }
        }
    }

    /**
     * @param progress runs periodically until the read has ended, because a large element takes longer than a request's timeout
     * @param callback receives no reply if the snapshot has ended, or lacks the command's key
     */
    public void read(Bytes id, LongEvaluation.Input input, Runnable progress, Consumer<Optional<Reply>> callback) {
        Snapshot snapshot = snapshots.get(id);
        if (snapshot == null
                || !input.request().command().at(1).startsWith(snapshot.prefix)
                || snapshot.reads.size() == MAX_QUEUED_READS) {
            callback.accept(Optional.empty());
        } else {
            snapshot.reads.add(new Read(input, progress, callback));
            advance(snapshot);
        }
    }

    private void advance(Snapshot snapshot) {
        snapshot.endNanos = context.nanos() + snapshot.idleNanos;
        context.wakeBy(snapshot.endNanos);
        if (snapshot.running == null && !snapshot.reads.isEmpty()) {
            Read next = snapshot.reads.remove();
            snapshot.running = next.callback();
            snapshot.progress = next.progress();
            snapshot.progressNanos = context.nanos() + PROGRESS_NANOS;
            context.wakeBy(snapshot.progressNanos);
            snapshot.task.prepare(next.input());
            replica.store.submit(new Effect.RunTask(replica.partition, snapshot.task));
        }
    }

    public void taskEnded(LongTask task) {
        snapshots.values().stream()
                .filter(each -> each.task == task)
                .findFirst()
                .ifPresent(snapshot -> {
                    Optional<Reply> reply = snapshot.task.takeReply();
                    if (reply.isEmpty()) {
                        close(snapshot);
                        return;
                    }
                    Consumer<Optional<Reply>> callback = Objects.requireNonNull(snapshot.running);
                    snapshot.running = null;
                    advance(snapshot);
                    callback.accept(reply);
                });
    }

    private void close(Snapshot snapshot) {
        snapshots.values().remove(snapshot);
        replica.store.submit(new Effect.ReleaseTask(replica.partition, snapshot.task));
        if (snapshot.running != null) {
            snapshot.running.accept(Optional.empty());
        }
        snapshot.reads.forEach(read -> read.callback().accept(Optional.empty()));
    }

    @Override
    public void tick() {
        for (Snapshot each : List.copyOf(snapshots.values())) {
            if (each.running != null) {
                reportProgress(each);
            }
            if (each.endNanos > context.nanos()) {
                context.wakeBy(each.endNanos);
            } else if (each.running == null) {
                close(each);
            }
        }
    }

    private void reportProgress(Snapshot snapshot) {
        if (snapshot.progressNanos <= context.nanos()) {
            snapshot.progressNanos = context.nanos() + PROGRESS_NANOS;
            snapshot.progress.run();
            List.copyOf(snapshot.reads).forEach(queued -> queued.progress().run());
        }
        context.wakeBy(snapshot.progressNanos);
    }

    @Override
    public void stepDown() {
        List.copyOf(snapshots.values()).forEach(this::close);
    }
}
