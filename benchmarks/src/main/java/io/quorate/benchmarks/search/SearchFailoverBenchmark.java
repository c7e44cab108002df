package io.quorate.benchmarks.search;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.mix.Mix;
import io.quorate.benchmarks.mix.PacedClients;
import io.quorate.benchmarks.stores.ServeStore;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.stores.Workspace;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import redis.clients.jedis.Jedis;

/** The time from killing the leader of three nodes until a search finds the last write that it has acknowledged. */
public final class SearchFailoverBenchmark {
    private static final int NODES = 3;
    private static final int ROUNDS = 2;

    private SearchFailoverBenchmark() {}

    public static void run(Workspace workspace, SearchPlan plan) {
        Documents documents = new Documents(plan.documents());
        try (ServeStore cluster = ServeStore.start(workspace, NODES);
                Jedis redis = cluster.connect()) {
            Documents.createIndex(redis);
            documents.load(redis);
            Waiting.untilAnswered(redis, () -> documents.searchFor(redis, documents.count() - 1));
            Waiting.untilIdle(cluster);
            int leader = cluster.leader(1);
            failOver(plan, documents, cluster.process(leader), cluster.through(leader + 1));
        }
    }

    private static void failOver(SearchPlan plan, Documents documents, ChildProcess leader, Store follower) {
        AtomicInteger next = new AtomicInteger(documents.count());
        try (Jedis redis = follower.connect();
                PacedClients writers = new PacedClients(
                        follower, Mix.SESSIONS::gapNanos, _ -> own -> documents.write(own, next.getAndIncrement()))) {
            plan.pause(ROUNDS);
            List<ProcessHandle> processes = leader.processes();
            int last = next.getAndIncrement();
            documents.write(redis, last);
            processes.forEach(ProcessHandle::destroyForcibly);
            // The signal is asynchronous, and the old leader must not answer the search.
            double seconds = Waiting.seconds(leader::close)
                    + Waiting.untilAnswered(redis, () -> documents.searchFor(redis, last));
            plan.report(
                    "%,d documents; a search was answered %.2f s after the kill; %,d writes failed.",
                    documents.count(), seconds, writers.takeErrors().size());
            LoadResult rate = QueryRate.measure(1, plan.round(), follower::connect, documents::searchTag);
            plan.report("tag, afterwards and beside the writes: %s", rate.text());
        }
    }
}
