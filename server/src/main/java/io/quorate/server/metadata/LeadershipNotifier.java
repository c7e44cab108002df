package io.quorate.server.metadata;

import io.quorate.core.controller.MetadataLog.Activity;
import io.quorate.core.controller.MetadataLog.Listener;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the listener who is active.
 *
 * <p>Events only say that something changed, possibly late and in another order than it happened; what is announced is
 * looked up on the listener's thread. Role and term are not read at once: a term that leadership was lost in may still
 * be shown, but every loss is followed by an event, so what is announced last is right.
 */
final class LeadershipNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipNotifier.class);

    private final Listener listener;
    private final ListenerThread listenerThread;
    private final String controllerId;
    private volatile Optional<DivisionInfo> division = Optional.empty();
    private volatile long readyEpoch = -1;
    private volatile Activity announced = new Activity(false, 0, Optional.empty());

    LeadershipNotifier(Listener listener, ListenerThread listenerThread, String controllerId) {
        this.listener = listener;
        this.listenerThread = listenerThread;
        this.controllerId = controllerId;
    }

    /** Called once the group can be asked who leads it. */
    void joined(DivisionInfo info) {
        division = Optional.of(info);
        changed();
    }

    /** The first entry of this controller's own epoch, and with it all before, has been applied. */
    void ready(long epoch) {
        listenerThread.post(() -> {
            readyEpoch = epoch;
            announce();
        });
    }

    /** Called when the leader may have changed. */
    void changed() {
        listenerThread.post(this::announce);
    }

    private void announce() {
        Activity now = lookUp();
        if (!now.equals(announced)) {
            announced = now;
            LOG.info("{}", line(controllerId, now));
            listener.activityChanged(now);
        }
    }

    /** The line for the controller's log. */
    static String line(String controllerId, Activity now) {
        if (now.active()) {
            return "Controller " + controllerId + " is active, epoch " + now.epoch();
        }
        return now.activeControllerId()
                .map(leader -> leader.equals(controllerId)
                        ? "Controller " + controllerId + " is elected and takes over"
                        : "Controller " + controllerId + " stands by; " + leader + " is elected")
                .orElse("No controller is active: workers serve on, and nobody replaces a lost one, until one is"
                        + " elected. If this persists, 'quorate status' names the missing controllers and what to"
                        + " do");
    }

    /** The present state; active only if the listener has been told so. */
    Activity current() {
        Activity now = lookUp();
        Activity notified = announced;
        boolean active = now.active() && notified.active() && notified.epoch() == now.epoch();
        return new Activity(active, now.epoch(), now.activeControllerId());
    }

    private Activity lookUp() {
        return division.map(this::activityOf).orElseGet(this::announcedInactive);
    }

    private Activity announcedInactive() {
        return new Activity(false, announced.epoch(), Optional.empty());
    }

    private Activity activityOf(DivisionInfo info) {
        long epoch = info.getCurrentTerm();
        boolean active = info.isLeader() && epoch == readyEpoch;
        Optional<String> leader = Optional.ofNullable(info.getLeaderId()).map(RaftPeerId::toString);
        return new Activity(active, epoch, active ? Optional.of(controllerId) : leader);
    }
}
