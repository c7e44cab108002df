package io.quorate.server.wiring.controller;

import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatAnswer;
import io.quorate.core.message.Message;
import io.quorate.server.peer.PeerIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * What registered workers said last, so that one without news need not say it again. Used on the controller's event
 * loop; holds one heartbeat for each worker.
 */
public final class RestingWorkers {
    /** Takes a heartbeat and answers it. */
    public interface Listener {
        void heartbeat(Heartbeat heartbeat, Consumer<HeartbeatAnswer> whenDone);
    }

    /** A complete heartbeat, and the feature level in its answer. */
    private record Exchange(Heartbeat heartbeat, int level) {}

    private final Listener listener;
    private final BiConsumer<String, Message> link;
    private final Map<String, Exchange> last = new HashMap<>();

    /**
     * @param link sends a message to a worker
     */
    public RestingWorkers(Listener listener, BiConsumer<String, Message> link) {
        this.listener = listener;
        this.link = link;
    }

    /** Notes a full heartbeat and its answer. If the worker is about to rest, short ones will do from now on. */
    public void answered(Heartbeat heartbeat, HeartbeatAnswer answer) {
        if (answer instanceof HeartbeatAnswer.Heard heard) {
            last.put(heartbeat.worker(), new Exchange(heartbeat, heard.level()));
            if (heartbeat.quietMillis() > 0) {
                link.accept(heartbeat.worker(), new Message.Heard(heartbeat.sequence(), true));
            }
        } else {
            last.remove(heartbeat.worker());
        }
    }

    /** Takes a short heartbeat: the worker has no news. */
    public void rests(PeerIdentity worker, Message.Resting resting) {
        Exchange before = last.get(worker.id());
        if (before == null
                || !before.heartbeat().disk().equals(worker.diskUuid())
                || before.heartbeat().incarnation() != worker.incarnation()) {
            link.accept(worker.id(), new Message.Heard(resting.sequence(), false));
            return;
        }
        listener.heartbeat(
                again(before.heartbeat(), resting),
                answer -> link.accept(
                        worker.id(), new Message.Heard(resting.sequence(), isAllThereIs(answer, before.level()))));
    }

    private static boolean isAllThereIs(HeartbeatAnswer answer, int knownLevel) {
        return answer instanceof HeartbeatAnswer.Heard heard
                && !heard.fullReportWanted()
                && heard.level() == knownLevel
                && heard.map().isEmpty()
                && heard.access().isEmpty();
    }

    private static Heartbeat again(Heartbeat before, Message.Resting resting) {
        return new Heartbeat(
                before.worker(),
                before.cluster(),
                before.disk(),
                before.incarnation(),
                before.address(),
                before.zone(),
                false,
                before.writeQuorum(),
                resting.wallMillis(),
                resting.mapVersion(),
                resting.quietMillis(),
                resting.sequence(),
                false,
                List.of(),
                List.of(),
                List.of(),
                before.software(),
                before.stopped(),
                false,
                before.accessVersion(),
                before.watermark());
    }
}
