package io.quorate.resp.execution;

import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.resp.peers.PeerQueries;
import io.quorate.resp.peers.Scheduler;
import io.quorate.resp.peers.SharedCursors;
import io.quorate.resp.peers.SharedScripts;
import io.quorate.resp.pubsub.Monitors;
import io.quorate.resp.pubsub.SubscriptionCounts;
import io.quorate.resp.pubsub.Subscriptions;
import io.quorate.resp.pubsub.Tracking;
import io.quorate.resp.stats.KeyspaceStats;
import io.quorate.resp.stats.Migrations;
import io.quorate.resp.stats.RefusalLog;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The Redis state that a worker keeps in memory and shares with the other workers. Its leaders use it too, so it exists
 * even if the worker has no Redis port.
 */
public record SharedState(
        PeerQueries peers,
        SharedScripts scripts,
        SharedCursors cursors,
        Subscriptions subscriptions,
        Tracking tracking,
        Monitors monitors,
        KeyspaceStats keyspace,
        Migrations migrations,
        RefusalLog refusals,
        ServerParameters parameters) {
    /** See {@link Subscriptions#Subscriptions} for the last two parameters. Subscriptions may take twice {@code maxUnsentBytes}. */
    public static SharedState of(
            PeerQueries peers,
            Scheduler scheduler,
            ScriptEngine engine,
            ServerParameters parameters,
            BiConsumer<FeedRequest, Consumer<FeedOutcome>> leaders,
            long maxUnsentBytes) {
        return new SharedState(
                peers,
                new SharedScripts(engine, peers),
                new SharedCursors(peers),
                new Subscriptions(
                        leaders,
                        new SubscriptionCounts(peers, scheduler, 2 * maxUnsentBytes),
                        scheduler,
                        maxUnsentBytes),
                new Tracking(leaders, scheduler, maxUnsentBytes),
                new Monitors(peers, scheduler),
                new KeyspaceStats(),
                new Migrations(),
                new RefusalLog(System::currentTimeMillis),
                parameters);
    }

    public CommandRewrites rewrites() {
        return parameters.values().rewrites();
    }
}
