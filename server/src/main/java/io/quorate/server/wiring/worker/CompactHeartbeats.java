package io.quorate.server.wiring.worker;

import io.quorate.core.cluster.Now;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Message;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The heartbeats of a worker without news: a few bytes on the link that the controller dialled, in place of a request.
 *
 * <p>An idle process runs its code rarely and finds it cold, so what a heartbeat costs is the code that it runs through.
 * Used on the event loop.
 */
public final class CompactHeartbeats {
    private static final long TIMEOUT_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    private final BiPredicate<String, Message> link;
    private Optional<String> controller = Optional.empty();
    private long awaited;
    private long sentNanos;

    /**
     * @param link sends a message to a process; false when it cannot
     */
    public CompactHeartbeats(BiPredicate<String, Message> link) {
        this.link = link;
    }

    /** Sends this heartbeat in few words, if it has no news and a controller takes such ones. */
    public boolean send(Heartbeat heartbeat, long nowNanos) {
        if (controller.isEmpty() || hasChanges(heartbeat)) {
            return false;
        }
        Message resting = new Message.IdleHeartbeat(
                heartbeat.sequence(), heartbeat.wallMillis(), heartbeat.mapVersion(), heartbeat.quietMillis());
        if (!link.test(controller.get(), resting)) {
            controller = Optional.empty();
            return false;
        }
        awaited = heartbeat.sequence();
        sentNanos = nowNanos;
        return true;
    }

    private static boolean hasChanges(Heartbeat heartbeat) {
        return heartbeat.full()
                || heartbeat.draining()
                || heartbeat.diskLow()
                || !heartbeat.reports().isEmpty()
                || !heartbeat.unreachable().isEmpty()
                || !heartbeat.stalled().isEmpty();
    }

    public boolean isInFlight() {
        return awaited != 0;
    }

    /** Whether one was sent that nobody will answer any more; the next one is a request. */
    public boolean isLost(long nowNanos) {
        if (!isInFlight() || nowNanos - sentNanos < TIMEOUT_NANOS) {
            return false;
        }
        awaited = 0;
        controller = Optional.empty();
        return true;
    }

    /** A controller heard a heartbeat, short or not; answers whether it was the short one under way. */
    public boolean acknowledged(String by, Message.HeartbeatAck heard) {
        controller = heard.idleAllowed() ? Optional.of(by) : Optional.empty();
        boolean answered = isInFlight() && heard.sequence() == awaited;
        awaited = answered ? 0 : awaited;
        return answered;
    }
}
