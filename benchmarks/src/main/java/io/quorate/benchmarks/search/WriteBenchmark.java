package io.quorate.benchmarks.search;

import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.benchmarks.load.Action;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.stores.ServeStore;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.wire.CommandCodec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/** The rate of {@code HSET} on a node with an index, and on one without. */
public final class WriteBenchmark {
    private static final Load PIPELINED = new Load(Action.PUT, 16, 64);
    private static final int ROUNDS = 2;
    private static final int MAX_COMMAND_BYTES = 256;

    /** @param searchSeconds the wait for a search after the last write */
    private record Rate(String load, long writes, double writeSeconds, double searchSeconds) {
        double perSecond() {
            return writes / (writeSeconds + searchSeconds);
        }
    }

    private final SearchPlan plan;
    private final Documents documents;
    private final boolean isIndexed;

    /** The document whose fields the next write has, so that it changes the indexed values of any key. */
    private int next;

    private WriteBenchmark(SearchPlan plan, boolean isIndexed) {
        this.plan = plan;
        this.documents = new Documents(plan.documents());
        this.isIndexed = isIndexed;
    }

    public static void run(Workspace workspace, SearchPlan plan) {
        List<Rate> plain = new WriteBenchmark(plan, false).measure(workspace);
        List<Rate> indexed = new WriteBenchmark(plan, true).measure(workspace);
        for (int load = 0; load < plain.size(); load++) {
            Rate with = indexed.get(load);
            plan.report(
                    "%-20s no index %,7.0f/s   index %,7.0f/s, including %.2f s for a search   ratio %.2f",
                    with.load(),
                    plain.get(load).perSecond(),
                    with.perSecond(),
                    with.searchSeconds(),
                    with.perSecond() / plain.get(load).perSecond());
        }
    }

    private List<Rate> measure(Workspace workspace) {
        try (Store store = ServeStore.start(workspace, 1);
                Jedis redis = store.connect()) {
            redis.select(0);
            if (isIndexed) {
                Documents.createIndex(redis);
            }
            LoadGenerator generator = store.generator()
                    .withOwnKeys(
                            _ -> new CommandCodec(this::writeHash, MAX_COMMAND_BYTES, MAX_COMMAND_BYTES),
                            documents.count());
            double seconds = Waiting.seconds(() -> generator.fill(PIPELINED));
            return List.of(
                    new Rate("insert " + PIPELINED, documents.count(), seconds, search(redis)),
                    update(generator, PIPELINED, redis),
                    update(generator, Load.WRITES, redis));
        }
    }

    private Rate update(LoadGenerator generator, Load load, Jedis redis) {
        Timing timing = new Timing(Duration.ZERO, plan.round().multipliedBy(ROUNDS));
        LoadResult result = generator.run(load, timing, MeasurementListener.NONE);
        return new Rate("update " + load, result.operations(), result.seconds(), search(redis));
    }

    /** Writes one more document, and returns the seconds until a search has found it. */
    private double search(Jedis redis) {
        if (!isIndexed) {
            return 0;
        }
        int last = next++;
        documents.write(redis, last);
        return Waiting.untilAnswered(redis, () -> documents.searchFor(redis, last));
    }

    private void writeHash(ByteBuffer out, int key) {
        List<String> words = new ArrayList<>(List.of("HSET", Documents.key(key)));
        documents.fields(next++).forEach((field, value) -> Collections.addAll(words, field, value));
        out.put(SafeEncoder.encode(RedisConnection.encode(words.toArray(String[]::new))));
    }
}
