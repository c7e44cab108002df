package io.quorate.benchmarks.search;

import io.quorate.acceptance.harness.Polling;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.mix.Mix;
import io.quorate.benchmarks.mix.PacedClients;
import io.quorate.benchmarks.stores.ServeStore;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.stores.Workspace;
import java.time.Duration;
import java.util.SplittableRandom;
import redis.clients.jedis.Jedis;

/** The latency of {@code bench mix} before, during and after the build of an index in the same database. */
public final class BuildBenchmark {
    private static final int WARM_UP_ROUNDS = 6;
    private static final int ROUNDS = 3;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private BuildBenchmark() {}

    public static void run(Workspace workspace, SearchPlan plan) {
        Documents documents = new Documents(plan.documents());
        try (Store store = ServeStore.start(workspace, 1);
                Jedis redis = store.connect()) {
            documents.load(redis);
            Mix.SESSIONS.load(redis, 1);
            Waiting.untilIdle(store);
            try (PacedClients clients =
                    new PacedClients(store, Mix.SESSIONS::gapNanos, random -> Mix.SESSIONS.next(random, 1))) {
                Runnable pause = () -> plan.pause(ROUNDS);
                measure(plan, clients, "warm-up", () -> plan.pause(WARM_UP_ROUNDS));
                measure(plan, clients, "no index", pause);
                measure(plan, clients, "build", () -> {
                    Documents.createIndex(redis);
                    Polling.require("the build", Waiting.TIMEOUT, POLL_INTERVAL, () -> !Documents.isIndexing(redis));
                    documents.searchTag(redis, new SplittableRandom(0));
                });
                measure(plan, clients, "afterwards", pause);
            }
        }
    }

    /** Reports the latency of the clients while a phase runs, and fails if they have had errors. */
    private static void measure(SearchPlan plan, PacedClients clients, String name, Runnable phase) {
        double seconds = Waiting.seconds(phase);
        plan.report(
                "%5.1f s   %s",
                seconds, LoadResult.of(name, seconds, clients.takeNanos()).text());
        clients.requireNoErrors();
    }
}
