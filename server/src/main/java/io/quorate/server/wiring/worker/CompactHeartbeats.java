package io.quorate.server.wiring.worker;

import io.quorate.core.cluster.Now;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Message;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The heartbeats of an idle worker: a few bytes on the controller's peer link instead of an HTTP request.
 *
 * <p>An idle process runs with cold CPU caches, so the cost of a heartbeat depends on the length of its code path. Used
 * on the event loop.
 */
public final class CompactHeartbeats {
    private static final long TIMEOUT_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    private final BiPredicate<String, Message> link;
    private Optional<String> controller = Optional.empty();
    private long inFlightSequence;
    private long sentNanos;

    /** @param link sends a message to a node; returns false if it cannot */
    public CompactHeartbeats(BiPredicate<String, Message> link) {
        this.link = link;
    }

    /** Sends the heartbeat in compact form if it has no changes and a controller accepts that form. */
    public boolean send(Heartbeat heartbeat, long nowNanos) {
        if (controller.isEmpty() || hasChanges(heartbeat)) {
            return false;
        }
        Message idle = new Message.IdleHeartbeat(
                heartbeat.sequence(), heartbeat.wallMillis(), heartbeat.mapVersion(), heartbeat.quietMillis());
        if (!link.test(controller.get(), idle)) {
            controller = Optional.empty();
            return false;
        }
        inFlightSequence = heartbeat.sequence();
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
        return inFlightSequence != 0;
    }

    /** Whether the heartbeat in flight has timed out. If so, the next one uses HTTP. */
    public boolean hasTimedOut(long nowNanos) {
        if (!isInFlight() || nowNanos - sentNanos < TIMEOUT_NANOS) {
            return false;
        }
        inFlightSequence = 0;
        controller = Optional.empty();
        return true;
    }

    /** Handles an acknowledgement, and returns whether it is for the compact heartbeat in flight. */
    public boolean acknowledged(String sender, Message.HeartbeatAck ack) {
        controller = ack.idleAllowed() ? Optional.of(sender) : Optional.empty();
        boolean answered = isInFlight() && ack.sequence() == inFlightSequence;
        inFlightSequence = answered ? 0 : inFlightSequence;
        return answered;
    }
}
