package io.quorate.node.metadata.ratis;

import io.quorate.core.controller.MetadataLog.Activity;
import io.quorate.core.controller.MetadataLog.Listener;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Notifies the listener when the active controller changes.
 *
 * <p>Ratis events may arrive late or out of order, so they only trigger a lookup of the current state on the listener
 * thread. Role and term are not read atomically, so a notification may show a term in which leadership was already
 * lost. Every loss is followed by another event, so the last notification is correct.
 */
final class LeadershipNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipNotifier.class);

    private final Listener listener;
    private final ListenerThread listenerThread;
    private final String controllerId;
    private volatile @Nullable DivisionInfo division;
    private volatile long readyEpoch = -1;
    private volatile Activity announced = new Activity(false, 0, Optional.empty());

    /** A single controller is about to elect itself, which is not worth logging. */
    private boolean isStartingAlone;

    LeadershipNotifier(Listener listener, ListenerThread listenerThread, String controllerId, boolean isAlone) {
        this.isStartingAlone = isAlone;
        this.listener = listener;
        this.listenerThread = listenerThread;
        this.controllerId = controllerId;
    }

    /** Called once the Raft server is running. */
    void joined(DivisionInfo info) {
        division = info;
        changed();
    }

    /** Called when the first entry of this controller's epoch, and so every earlier entry, has been applied. */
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
            isStartingAlone &= !now.active()
                    && now.activeControllerId().orElse(controllerId).equals(controllerId);
            LOG.atLevel(isStartingAlone ? Level.DEBUG : Level.INFO).log("{}", line(controllerId, now));
            listener.activityChanged(now);
        }
    }

    /** Returns the log message for a leadership state. */
    static String line(String controllerId, Activity now) {
        if (now.active()) {
            return "Controller " + controllerId + " is active at epoch " + now.epoch();
        }
        return now.activeControllerId()
                .map(leader -> leader.equals(controllerId)
                        ? "Controller " + controllerId + " won the election and is becoming active"
                        : "Controller " + controllerId + " is on standby; the elected leader is " + leader)
                .orElse("No active controller. Workers keep serving, but failover is unavailable until one is"
                        + " elected. If this persists, run 'quorate status' to find the missing controllers.");
    }

    /** Returns the current state, which is active only after the listener has been notified. */
    Activity current() {
        Activity now = lookUp();
        Activity notified = announced;
        boolean active = now.active() && notified.active() && notified.epoch() == now.epoch();
        return new Activity(active, now.epoch(), now.activeControllerId());
    }

    private Activity lookUp() {
        DivisionInfo info = division;
        if (info == null) {
            return new Activity(false, announced.epoch(), Optional.empty());
        }
        long epoch = info.getCurrentTerm();
        boolean active = info.isLeader() && epoch == readyEpoch;
        Optional<String> leader = Optional.ofNullable(info.getLeaderId()).map(RaftPeerId::toString);
        return new Activity(active, epoch, active ? Optional.of(controllerId) : leader);
    }
}
