package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import java.util.Map;

/** All Redis clients of a run. Their calls are not in the history: each workload checks its own. */
public record RedisWorkloads(ScriptCounters counters, CollectionClients collections, SharedQueue queue)
        implements AutoCloseable {
    public RedisWorkloads(TorturedCluster cluster, Violations violations) {
        this(
                new ScriptCounters(cluster, violations),
                new CollectionClients(cluster, violations),
                new SharedQueue(cluster, violations));
    }

    public void start(long seed) {
        counters.start();
        collections.start(seed);
        queue.start();
    }

    /** The clients must be stopped and the cluster healthy. */
    public void check() {
        counters.check();
        collections.check();
        queue.check();
    }

    /** Returns the number of calls by workload and outcome. */
    public Map<String, Map<String, Long>> counts() {
        return Map.of("script", counters.counts(), "collection", collections.counts(), "pop", queue.counts());
    }

    @Override
    public void close() {
        counters.close();
        collections.close();
        queue.close();
    }
}
