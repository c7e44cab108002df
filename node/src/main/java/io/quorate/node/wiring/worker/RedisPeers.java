package io.quorate.node.wiring.worker;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.node.peer.PeerLinks;
import io.quorate.resp.execution.ServerParameters;
import io.quorate.resp.execution.SharedState;
import io.quorate.resp.peers.PeerQueries;
import io.quorate.resp.peers.Scheduler;
import io.vertx.core.Context;
import java.util.function.Consumer;

/** Connects a worker's {@link SharedState} to its event loop, its core and its peer links. */
record RedisPeers(Context context, WorkerLoop loop, PeerLinks links) implements PeerQueries.Network, Scheduler {
    SharedState createState(String self, ScriptEngine engine, ServerParameters parameters, long maxUnsentBytes) {
        return SharedState.of(new PeerQueries(self, this, this), this, engine, parameters, this::feed, maxUnsentBytes);
    }

    private void feed(FeedRequest request, Consumer<FeedOutcome> callback) {
        loop.request(
                "",
                new ClientRequest.Feed(request),
                request.timeoutMillis(),
                reply -> callback.accept(((ClientReply.Polled) reply).outcome()));
    }

    @Override
    public ClusterMap map() {
        return loop.core.map();
    }

    @Override
    public int level() {
        return loop.core.level();
    }

    @Override
    public boolean send(String worker, Message.Query query) {
        return links.request(worker, MessageCodecV1.encode(query));
    }

    @Override
    public void send(String worker, Message.QueryReply answer) {
        links.reply(worker, MessageCodecV1.encode(answer));
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void after(long millis, Runnable step) {
        if (millis == 0) {
            context.runOnContext(_ -> step.run());
        } else {
            context.owner().setTimer(millis, _ -> step.run());
        }
    }
}
