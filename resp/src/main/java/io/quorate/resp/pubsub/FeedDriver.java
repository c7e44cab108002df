package io.quorate.resp.pubsub;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.log.Publication;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.watch.MessageAssembler;
import io.quorate.core.watch.MessageFeed;
import io.quorate.resp.peers.Scheduler;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs a worker's {@link MessageFeed} while it has subscribers, in slices that leave time for the rest of the event loop. */
final class FeedDriver {
    private static final long SLICE_NANOS = 4 * Now.NANOS_PER_MILLI;
    private static final long RETRY_MILLIS = 100;

    /** Receives the messages. */
    interface Listener {
        /** Returns the steps that deliver a message. None of them takes long. A fragment stands for a message that is too large. */
        Iterator<Runnable> deliver(Publication publication);

        boolean hasSubscribers();

        void gap(String reason);
    }

    private record Sync(long number, Runnable callback) {}

    private final BiConsumer<FeedRequest, Consumer<FeedOutcome>> leaders;
    private final Scheduler scheduler;
    private final Listener listener;
    private final MessageAssembler assembler;
    private final Deque<Sync> syncs = new ArrayDeque<>();
    private @Nullable MessageFeed feed;
    private ClusterMap map = ClusterMap.EMPTY;
    private long synced;
    private Iterator<Runnable> steps = Collections.emptyIterator();
    private boolean isScheduled;
    private boolean isRetryScheduled;
    private long lastUsedNanos;

    FeedDriver(
            BiConsumer<FeedRequest, Consumer<FeedOutcome>> leaders,
            Scheduler scheduler,
            Listener listener,
            long maxAssembledBytes) {
        this.assembler = new MessageAssembler(maxAssembledBytes);
        this.leaders = leaders;
        this.scheduler = scheduler;
        this.listener = listener;
    }

    /** Calls back, between two messages, once every message that was published before now has been delivered. */
    void sync(ClusterMap current, Runnable callback) {
        map = current;
        feed = feed == null ? new MessageFeed(map.partitions(), this::leaderOf) : feed;
        syncs.addLast(new Sync(feed.sync(), callback));
        schedule(0);
    }

    private Optional<String> leaderOf(int partition) {
        return map.route(partition).flatMap(PartitionRoute::leader).map(Member::worker);
    }

    /** Whether the feed is running, and has completed a sync. */
    boolean isSynced() {
        return synced > 0;
    }

    private void schedule(long millis) {
        if (!isScheduled) {
            isScheduled = true;
            scheduler.after(millis, () -> {
                isScheduled = false;
                if (feed != null) {
                    run(feed);
                }
            });
        }
    }

    private void run(MessageFeed running) {
        long startNanos = scheduler.nanos();
        if (running.gap().isPresent()) {
            restart(running.gap().get());
            return;
        }
        // An unused feed is kept for as long as its polls may wait, so that short subscriptions cannot pile them up.
        if (listener.hasSubscribers() || !syncs.isEmpty()) {
            lastUsedNanos = startNanos;
        } else if (startNanos - lastUsedNanos > MessageFeed.WAIT_MILLIS * Now.NANOS_PER_MILLI) {
            stop();
            return;
        }
        if (!deliver(running, startNanos + SLICE_NANOS)) {
            schedule(1);
        }
        long nowMillis = nowMillis();
        synced = running.synced(nowMillis);
        completeSyncs();
        for (FeedRequest request : running.nextRequests(nowMillis)) {
            leaders.accept(request, outcome -> {
                running.onReply(request, outcome, nowMillis());
                schedule(0);
            });
        }
        if (running.hasFailures() && !isRetryScheduled) {
            isRetryScheduled = true;
            scheduler.after(RETRY_MILLIS, () -> {
                isRetryScheduled = false;
                running.retry();
                schedule(0);
            });
        }
    }

    private void completeSyncs() {
        while (!steps.hasNext() && !syncs.isEmpty() && syncs.getFirst().number() <= synced) {
            syncs.removeFirst().callback().run();
        }
    }

    /** Returns whether all available messages were delivered in time. */
    private boolean deliver(MessageFeed running, long untilNanos) {
        while (scheduler.nanos() - untilNanos < 0) {
            if (!steps.hasNext()) {
                completeSyncs();
                Optional<MessageFeed.Delivery> next = running.next();
                if (next.isEmpty()) {
                    return true;
                }
                steps = assembler
                        .add(next.get().partition(), next.get().publication())
                        .map(listener::deliver)
                        .orElse(steps);
            }
            if (steps.hasNext()) {
                steps.next().run();
            }
        }
        return false;
    }

    private void stop() {
        feed = null;
        assembler.clear();
        synced = 0;
        steps = Collections.emptyIterator();
    }

    /** Subscriptions that have not begun lose nothing, and continue with a new feed. */
    private void restart(String reason) {
        stop();
        listener.gap(reason);
        List<Sync> waiting = List.copyOf(syncs);
        syncs.clear();
        waiting.forEach(each -> sync(map, each.callback()));
    }

    private long nowMillis() {
        return Math.floorDiv(scheduler.nanos(), Now.NANOS_PER_MILLI);
    }
}
