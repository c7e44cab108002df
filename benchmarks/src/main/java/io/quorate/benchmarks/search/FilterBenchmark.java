package io.quorate.benchmarks.search;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.stores.KvrocksStore;
import io.quorate.benchmarks.stores.ServeStore;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.stores.Workspace;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/** Selective tag and range queries, on one node and on Kvrocks. */
public final class FilterBenchmark {
    private FilterBenchmark() {}

    public static void run(Workspace workspace, SearchPlan plan) {
        Documents documents = new Documents(plan.documents());
        // Kvrocks syncs each command of a pipeline separately, which would only prolong the load.
        try (Store kvrocks = KvrocksStore.start(workspace, false);
                Store quorate = ServeStore.start(workspace, 1)) {
            plan.report("%,d documents; %s; %s", documents.count(), quorate.version(), kvrocks.version());
            load(plan, documents, "Quorate", quorate);
            load(plan, documents, "Kvrocks", kvrocks);
            try (Jedis redis = kvrocks.connect()) {
                redis.sendCommand(() -> SafeEncoder.encode("COMPACT"));
            }
            Waiting.untilIdle(kvrocks);
            Waiting.untilIdle(quorate);
            compare(plan, "tag", quorate, kvrocks, documents::searchTag);
            compare(plan, "range", quorate, kvrocks, documents::searchRange);
        }
    }

    private static void load(SearchPlan plan, Documents documents, String name, Store store) {
        try (Jedis redis = store.connect()) {
            Documents.createIndex(redis);
            double seconds = Waiting.seconds(() -> documents.load(redis))
                    + Waiting.untilAnswered(redis, () -> documents.searchFor(redis, documents.count() - 1));
            plan.report("%s has loaded and indexed them in %.1f s.", name, seconds);
        }
    }

    private static void compare(
            SearchPlan plan, String name, Store quorate, Store kvrocks, BiConsumer<Jedis, SplittableRandom> query) {
        for (int connections : SearchPlan.CONNECTIONS) {
            LoadResult own = QueryRate.measure(connections, plan.round(), quorate::connect, query);
            LoadResult other = QueryRate.measure(connections, plan.round(), kvrocks::connect, query);
            plan.report("%-5s Quorate %s%n      Kvrocks %s", name, own.text(), other.text());
            plan.report("      ratio %.2f", own.perSecond() / other.perSecond());
        }
    }
}
