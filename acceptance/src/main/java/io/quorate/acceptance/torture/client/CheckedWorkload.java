package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Clients whose calls are not in the history, because they check their own. The constructor starts them. */
abstract class CheckedWorkload implements AutoCloseable {
    final TorturedCluster cluster;
    final Violations violations;
    private final Map<String, Long> counts = new ConcurrentSkipListMap<>();

    CheckedWorkload(TorturedCluster cluster) {
        this.cluster = cluster;
        this.violations = cluster.violations;
    }

    /** Checks the final state. The clients must be stopped and the cluster healthy. */
    abstract void check();

    void count(String event) {
        count(event, 1);
    }

    void count(String event, long times) {
        counts.merge(event, times, Long::sum);
    }

    long counted(String event) {
        return counts.getOrDefault(event, 0L);
    }

    /** Returns the number of calls by outcome, and of other events. */
    Map<String, Long> counts() {
        return new TreeMap<>(counts);
    }

    /** Stops the clients, and waits for their calls in flight. */
    @Override
    public abstract void close();
}
