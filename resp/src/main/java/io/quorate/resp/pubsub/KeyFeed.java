package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.resp.peers.Scheduler;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Follows the keys that change in all partitions, with one long poll for each. Confined to the event loop. */
final class KeyFeed {
    /** With the timeout of a reply, this bounds how long a worker that is cut off takes to notice. */
    private static final int WAIT_MILLIS = 2_000;

    private static final long RETRY_MILLIS = 200;
    private static final long UNKNOWN = -1;

    interface Listener {
        void changed(Bytes storedKey);

        /** Any key may have changed. */
        void missed();
    }

    private final BiConsumer<FeedRequest, Consumer<FeedOutcome>> leaders;
    private final Scheduler scheduler;
    private final Listener listener;
    private final List<Runnable> waiting = new ArrayList<>();

    /** The partitions whose first request has not ended. */
    private final BitSet starting = new BitSet();

    private boolean isClosed;

    KeyFeed(
            BiConsumer<FeedRequest, Consumer<FeedOutcome>> leaders,
            Scheduler scheduler,
            int partitions,
            Listener listener) {
        this.leaders = leaders;
        this.scheduler = scheduler;
        this.listener = listener;
        starting.set(0, partitions);
        IntStream.range(0, partitions).forEach(partition -> follow(partition, UNKNOWN));
    }

    /** Calls back once the listener is certain to hear of every later change. */
    void whenStarted(Runnable callback) {
        if (starting.isEmpty()) {
            callback.run();
        } else {
            waiting.add(callback);
        }
    }

    void close() {
        isClosed = true;
    }

    private void follow(int partition, long afterIndex) {
        FeedRequest request = afterIndex == UNKNOWN
                ? new FeedRequest.FindEnd(partition, 0)
                : new FeedRequest.ChangedKeys(partition, afterIndex, WAIT_MILLIS);
        leaders.accept(request, outcome -> {
            if (!isClosed) {
                received(partition, afterIndex, outcome);
            }
        });
    }

    private void received(int partition, long afterIndex, FeedOutcome outcome) {
        switch (outcome) {
            case FeedOutcome.Messages(var entries, long upToIndex) -> {
                entries.forEach(entry -> entry.publications().forEach(key -> listener.changed(key.channel())));
                follow(partition, upToIndex);
            }
            case FeedOutcome.End end -> {
                listener.missed();
                follow(partition, end.index());
            }
            case FeedOutcome.NotServed failure
            when failure.problem() == Problem.POSITION_GONE -> follow(partition, UNKNOWN);
            case FeedOutcome.NotServed _ -> {
                listener.missed();
                scheduler.after(RETRY_MILLIS, () -> follow(partition, afterIndex));
            }
        }
        starting.clear(partition);
        while (starting.isEmpty() && !waiting.isEmpty()) {
            waiting.removeLast().run();
        }
    }
}
