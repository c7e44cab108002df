package io.quorate.node.wiring.controller;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.Message;
import io.quorate.node.peer.PeerIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Caches each worker's last full heartbeat, so that a worker without news can send compact heartbeats over its peer
 * connection instead. Confined to the controller's event loop.
 */
public final class HeartbeatCache {
    /** Handles a full heartbeat. */
    public interface Listener {
        void heartbeat(Heartbeat heartbeat, Consumer<HeartbeatResponse> callback);
    }

    /** A full heartbeat and what its response said about the cluster and the worker. */
    private record LastHeartbeat(Heartbeat heartbeat, Status status) {}

    private record Status(int level, boolean degraded, RedisConfig redis) {
        static Status of(HeartbeatResponse.Accepted response) {
            return new Status(response.level(), response.degraded(), response.redis());
        }
    }

    private final Listener listener;
    private final BiConsumer<String, Message> link;
    private final Map<String, LastHeartbeat> last = new HashMap<>();

    /**
     * @param link sends a message to a worker
     */
    public HeartbeatCache(Listener listener, BiConsumer<String, Message> link) {
        this.listener = listener;
        this.link = link;
    }

    /**
     * Records a full heartbeat and its response. Tells the worker that compact heartbeats suffice.
     */
    public void record(Heartbeat heartbeat, HeartbeatResponse response) {
        if (response instanceof HeartbeatResponse.Accepted accepted) {
            last.put(heartbeat.worker(), new LastHeartbeat(heartbeat, Status.of(accepted)));

            link.accept(heartbeat.worker(), new Message.HeartbeatAck(heartbeat.sequence(), true));
        } else {
            last.remove(heartbeat.worker());
        }
    }

    /**
     * Expands a compact heartbeat from the cache and handles it. The reply tells the worker whether to send a full one.
     */
    public void received(PeerIdentity worker, Message.BusyHeartbeat message) {
        Message.IdleHeartbeat idle = message.heartbeat();
        LastHeartbeat before = last.get(worker.id());
        // One that an HTTP heartbeat has overtaken would look like a second process with the same disk.
        if (before == null
                || before.heartbeat().sequence() >= idle.sequence()
                || !before.heartbeat().disk().equals(worker.diskUuid())
                || before.heartbeat().incarnation() != worker.incarnation()) {
            link.accept(worker.id(), new Message.HeartbeatAck(idle.sequence(), false));
            return;
        }
        Heartbeat expanded = expand(before.heartbeat(), idle, message.durableSequence());
        last.put(worker.id(), new LastHeartbeat(expanded, before.status()));
        listener.heartbeat(expanded, response -> {
            // The controller counts this map as sent, and omits it from its response to the full heartbeat.
            if (response instanceof HeartbeatResponse.Accepted accepted) {
                accepted.map().ifPresent(map -> link.accept(worker.id(), new Message.MapChanged(map)));
            }
            link.accept(worker.id(), new Message.HeartbeatAck(idle.sequence(), hasNoUpdates(response, before)));
        });
    }

    private static boolean hasNoUpdates(HeartbeatResponse response, LastHeartbeat before) {
        return response instanceof HeartbeatResponse.Accepted accepted
                && !accepted.fullReportWanted()
                && Status.of(accepted).equals(before.status())
                && accepted.map().isEmpty()
                && accepted.access().isEmpty();
    }

    private static Heartbeat expand(Heartbeat before, Message.IdleHeartbeat idle, long durableSequence) {
        return new Heartbeat(
                before.worker(),
                before.cluster(),
                before.disk(),
                before.incarnation(),
                before.address(),
                before.zone(),
                false,
                before.writeQuorum(),
                idle.wallMillis(),
                idle.mapVersion(),
                idle.quietMillis(),
                idle.sequence(),
                false,
                List.of(),
                List.of(),
                List.of(),
                before.software(),
                before.stopped(),
                false,
                before.accessVersion(),
                before.watermark().max(new Watermark(0, durableSequence)),
                before.loops(),
                before.partitioner(),
                Optional.empty(),
                false,
                Optional.empty(),
                before.controller());
    }
}
