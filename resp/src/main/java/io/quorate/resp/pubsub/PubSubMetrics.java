package io.quorate.resp.pubsub;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Pub/sub metrics; updated on the event loop and readable from any thread. */
public final class PubSubMetrics {
    /** Why a subscriber was disconnected. */
    public enum Reason {
        /** It did not read its messages. */
        SLOW,
        /** The worker missed messages. */
        GAP,
        /** Its user may no longer read a channel. */
        DENIED
    }

    /** The number of subscriptions of this worker's clients. */
    public final LongAdder subscriptions = new LongAdder();

    /** The number of messages sent to subscribers since startup. */
    public final LongAdder messages = new LongAdder();

    private final Map<Reason, LongAdder> disconnects = new ConcurrentHashMap<>();

    public long disconnected(Reason reason) {
        return disconnects(reason).sum();
    }

    LongAdder disconnects(Reason reason) {
        return disconnects.computeIfAbsent(reason, _ -> new LongAdder());
    }
}
