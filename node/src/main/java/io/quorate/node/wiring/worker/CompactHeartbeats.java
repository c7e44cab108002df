package io.quorate.node.wiring.worker;

import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Message;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The heartbeats of a worker that has nothing to report: a few bytes on the controller's peer link instead of an HTTP request.
 *
 * <p>A heartbeat runs with cold CPU caches, so its cost depends on the length of its code path. Used
 * on the event loop.
 */
public final class CompactHeartbeats {
    private static final long IDLE_TIMEOUT_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    /** A worker that has announced no pause is soon suspected, so it sends its next heartbeat in any case. */
    private static final long BUSY_TIMEOUT_NANOS = 10 * Now.NANOS_PER_MILLI;

    private final BiPredicate<String, Message> link;
    private Optional<String> controller = Optional.empty();
    private long inFlightSequence;
    private long timeoutAtNanos;

    /** The watermark that the controller has, if it accepts compact heartbeats. */
    private Watermark reported = Watermark.NONE;

    /** @param link sends a message to a node; returns false if it cannot */
    public CompactHeartbeats(BiPredicate<String, Message> link) {
        this.link = link;
    }

    /**
     * Sends the heartbeat in compact form if it has no changes and a controller accepts that form. Otherwise the caller
     * must send it over HTTP.
     */
    public boolean send(Heartbeat heartbeat, long nowNanos) {
        Watermark before = reported;
        reported = heartbeat.watermark();
        boolean hasAdvanced = !reported.equals(before);
        if (controller.isEmpty() || hasChanges(heartbeat) || reported.confirmed() != before.confirmed()) {
            return false;
        }
        var idle = new Message.IdleHeartbeat(
                heartbeat.sequence(), heartbeat.wallMillis(), heartbeat.mapVersion(), heartbeat.quietMillis());
        if (!link.test(controller.get(), hasAdvanced ? new Message.BusyHeartbeat(idle, reported.sequence()) : idle)) {
            controller = Optional.empty();
            return false;
        }
        inFlightSequence = heartbeat.sequence();
        timeoutAtNanos = nowNanos + (heartbeat.quietMillis() > 0 ? IDLE_TIMEOUT_NANOS : BUSY_TIMEOUT_NANOS);
        return true;
    }

    /** The last heartbeat was not accepted, so the next one must use HTTP. */
    public void lost() {
        reported = Watermark.NONE;
        controller = Optional.empty();
    }

    private static boolean hasChanges(Heartbeat heartbeat) {
        return heartbeat.full()
                || heartbeat.draining()
                || heartbeat.diskLow()
                || heartbeat.awaitsProfile()
                || heartbeat.wantedDatabase().isPresent()
                || heartbeat.health().isPresent()
                || !heartbeat.reports().isEmpty()
                || !heartbeat.unreachable().isEmpty()
                || !heartbeat.stalled().isEmpty();
    }

    public boolean isInFlight() {
        return inFlightSequence != 0;
    }

    /** Whether the heartbeat in flight has timed out. If so, the next one uses HTTP. */
    public boolean hasTimedOut(long nowNanos) {
        if (!isInFlight() || nowNanos - timeoutAtNanos < 0) {
            return false;
        }
        inFlightSequence = 0;
        lost();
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
