package io.quorate.node.wiring.worker;

import io.quorate.api.Bytes;
import io.quorate.core.message.Message;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.core.worker.health.HealthMonitor;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.wiring.Clock;
import io.quorate.storage.log.LogStats;
import io.quorate.storage.log.SharedLog;
import io.vertx.core.Vertx;
import java.util.List;

/** Drives a worker's {@link HealthMonitor}, and sends and answers its probes. Confined to the worker's event loop. */
public final class HealthProbes {
    /** A query without an effect. No other has this ID. */
    private static final Message.Query PROBE =
            new Message.Query(0, new PeerQuery(PeerQuery.Kind.HAS_SCRIPTS, List.of()));

    private static final Bytes ENCODED_PROBE = MessageCodecV1.encode(PROBE);

    private final Vertx vertx;
    private final HealthMonitor monitor;
    private final PeerLinks links;
    private final SharedLog log;
    private final Runnable sendHeartbeat;
    private boolean isScheduled;
    private boolean isStopped;

    public HealthProbes(Vertx vertx, HealthMonitor monitor, PeerLinks links, SharedLog log, Runnable sendHeartbeat) {
        this.vertx = vertx;
        this.monitor = monitor;
        this.links = links;
        this.log = log;
        this.sendHeartbeat = sendHeartbeat;
    }

    /** Must be called after each iteration, because an idle worker has no timer. */
    public void schedule() {
        if (!isScheduled && monitor.isActive()) {
            isScheduled = true;
            vertx.setTimer(HealthMonitor.TICK_MILLIS, _ -> tick());
        }
    }

    private void tick() {
        if (isStopped) {
            return;
        }
        isScheduled = false;
        LogStats stats = log.stats();
        var syncs = new HealthMonitor.Syncs(
                stats.syncs(), stats.syncNanosTotal(), stats.bytesWritten(), log.runningSyncNanos());
        for (String worker : monitor.tick(syncs, links::segments, Clock.SYSTEM.now())) {
            if (links.writable(worker)) {
                links.request(worker, ENCODED_PROBE);
            }
        }
        if (monitor.isUrgent()) {
            sendHeartbeat.run();
        }
        schedule();
    }

    /** Returns whether the message is a probe or its answer. */
    public boolean handle(String from, Message message, long mapVersion) {
        if (message instanceof Message.Query query && query.id() == PROBE.id()) {
            Reply state = new Reply.Array(List.of(new Reply.Int(mapVersion), new Reply.Bool(monitor.isFit())));
            links.reply(from, MessageCodecV1.encode(new Message.QueryReply(PROBE.id(), state)));
            return true;
        }
        if (message instanceof Message.QueryReply answer && answer.id() == PROBE.id()) {
            if (answer.reply() instanceof Reply.Array(List<Reply> items)
                    && items.size() >= 2
                    && items.get(0) instanceof Reply.Int(long version)
                    && items.get(1) instanceof Reply.Bool(boolean isFit)) {
                monitor.probeAnswered(from, version, isFit);
            }
            return true;
        }
        return false;
    }

    public void stop() {
        isStopped = true;
    }
}
