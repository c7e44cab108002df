package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.client.QuorateClient;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/** All workloads that check their own calls. */
public final class CheckedWorkloads implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

    /** By their names in the report, in the order in which they start. */
    private final SequencedMap<String, CheckedWorkload> all = new LinkedHashMap<>();

    private final CollectionClients collections;
    private final Transfers transfers;

    /** Starts them, and waits for the first lease and transfer, which {@link #check} requires and an early fault could prevent. */
    public CheckedWorkloads(TorturedCluster cluster) {
        all.put("script", new ScriptCounters(cluster));
        collections = new CollectionClients(cluster);
        all.put("collection", collections);
        all.put("document", new DocumentClients(cluster));
        all.put("search", new SearchClients(cluster));
        all.put("pop", new SharedQueue(cluster));
        all.put("job", new ReliableQueue(cluster));
        all.put("relaxed", new Journals(cluster, RunPlan.RELAXED_DATABASE));
        all.put("durable", new Journals(cluster, RunPlan.DURABLE_NEIGHBOR));
        transfers = new Transfers(cluster);
        all.put("transfer", transfers);
        LockHolders holders = new LockHolders(cluster);
        all.put("lock", holders);
        if (cluster.plan.longRequests) {
            all.put("long", new LongRequestClients(cluster));
        }
        Polling.until(START_TIMEOUT, () -> holders.wasAcquired() && transfers.counted("applied") > 0);
    }

    /** Whether a key of the sharded database was written by one of these workloads. */
    static boolean owns(String key) {
        return key.startsWith(ScriptCounters.KEY_PREFIX)
                || key.startsWith(CollectionClients.KEY_PREFIX)
                || key.startsWith(DocumentClients.KEY_PREFIX)
                || key.startsWith(Transfers.KEY_PREFIX)
                || key.startsWith(LockHolder.KEY_PREFIX);
    }

    /** The clients must be stopped and the cluster healthy. */
    public void check() {
        all.values().forEach(CheckedWorkload::check);
    }

    /** Checks a cluster that was restored to some time in an interval, and returns the number of its collections. */
    public int checkRestore(String name, QuorateClient client, long startNanos, long endNanos) {
        transfers.check(name, client);
        return collections.check(name, client, startNanos, endNanos);
    }

    /** Adds the number of calls by workload and outcome. */
    public void addCounts(Map<String, Map<String, Long>> counts) {
        all.forEach((name, workload) -> counts.put(name, workload.counts()));
    }

    @Override
    public void close() {
        all.reversed().values().forEach(CheckedWorkload::close);
    }
}
