package io.quorate.benchmarks.search;

import static io.quorate.benchmarks.search.SearchPlan.MATCHES;

import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.stores.PostgresServer;
import io.quorate.benchmarks.stores.ServeStore;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.stores.Workspace;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/** Queries for nearest neighbors at the same recall, on one node and on PostgreSQL with pgvector. */
public final class VectorBenchmark {
    private static final double RECALL = 0.95;

    /** The limit of pgvector. */
    private static final int MAX_EF = 1_000;

    private final SearchPlan plan;
    private final Embeddings embeddings;

    private VectorBenchmark(SearchPlan plan) {
        this.plan = plan;
        this.embeddings = new Embeddings(plan.vectors(), plan.dimensions());
    }

    public static void run(Workspace workspace, SearchPlan plan) {
        plan.report("%,d vectors of %,d dimensions", plan.vectors(), plan.dimensions());
        VectorBenchmark benchmark = new VectorBenchmark(plan);
        List<LoadResult> other = benchmark.measurePgvector(workspace);
        List<LoadResult> own = benchmark.measureQuorate(workspace);
        for (int load = 0; load < own.size(); load++) {
            plan.report(
                    "KNN x%d   ratio %.2f",
                    SearchPlan.CONNECTIONS.get(load),
                    own.get(load).perSecond() / other.get(load).perSecond());
        }
    }

    private List<LoadResult> measurePgvector(Workspace workspace) {
        try (PostgresServer server =
                        new PostgresServer(workspace, (long) plan.vectors() * plan.dimensions() * Float.BYTES);
                VectorClient.Pgvector client = new VectorClient.Pgvector(server.connect())) {
            double loadSeconds = Waiting.seconds(() -> client.load(embeddings.vectors));
            double indexSeconds = Waiting.seconds(client::createIndex);
            plan.report("%s: load %.1f s, then the index %.1f s", server.version(), loadSeconds, indexSeconds);
            client.execute("VACUUM ANALYZE");
            client.execute("CHECKPOINT");
            return measure("pgvector", ef -> new VectorClient.Pgvector(server.connect()).withEf(ef));
        }
    }

    private List<LoadResult> measureQuorate(Workspace workspace) {
        try (Store store = ServeStore.start(workspace, 1);
                VectorClient.Quorate client = new VectorClient.Quorate(store.connect(), VectorClient.EF_CONSTRUCTION)) {
            double loadSeconds = Waiting.seconds(() -> client.load(embeddings.vectors));
            Runnable search = () -> client.nearest(embeddings.queries.getFirst());
            plan.report(
                    "Quorate: load %.1f s, then the first query %.2f s and the second %.3f s, then idle after %.0f s",
                    loadSeconds,
                    Waiting.untilAnswered(client.redis(), search),
                    Waiting.seconds(search),
                    Waiting.untilIdle(store));
            return measure("Quorate", ef -> new VectorClient.Quorate(store.connect(), ef));
        }
    }

    private List<LoadResult> measure(String name, IntFunction<VectorClient> connect) {
        int ef = smallestEf(candidate -> recall(connect.apply(candidate)) >= RECALL);
        double recall = recall(connect.apply(ef));
        List<LoadResult> rates = new ArrayList<>();
        for (int connections : SearchPlan.CONNECTIONS) {
            LoadResult rate = QueryRate.measure(connections, plan.round(), () -> connect.apply(ef), this::search);
            plan.report("KNN %-8s %s   ef %d, recall %.3f", name, rate.text(), ef, recall);
            rates.add(rate);
        }
        return rates;
    }

    private void search(VectorClient client, SplittableRandom random) {
        List<Integer> ids = client.nearest(embeddings.queries.get(random.nextInt(Embeddings.QUERIES)));
        if (ids.size() != MATCHES) {
            throw new IllegalStateException(
                    "A query has found %d vectors instead of %d.".formatted(ids.size(), MATCHES));
        }
    }

    private double recall(VectorClient client) {
        try (client) {
            return embeddings.recall(client::nearest);
        }
    }

    /** Doubles the size of the candidate list until it suffices, and then bisects. */
    static int smallestEf(IntPredicate suffices) {
        int tooSmall = MATCHES - 1;
        int enough = MATCHES;
        while (!suffices.test(enough)) {
            if (enough == MAX_EF) {
                throw new IllegalStateException("The recall is below %s with an ef of %d.".formatted(RECALL, MAX_EF));
            }
            tooSmall = enough;
            enough = Math.min(2 * enough, MAX_EF);
        }
        while (enough - tooSmall > 1) {
            int middle = (tooSmall + enough) / 2;
            if (suffices.test(middle)) {
                enough = middle;
            } else {
                tooSmall = middle;
            }
        }
        return enough;
    }
}
