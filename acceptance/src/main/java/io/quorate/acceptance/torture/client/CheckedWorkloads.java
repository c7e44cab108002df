package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.api.Bytes;
import io.quorate.client.QuorateClient;
import io.quorate.core.redis.Databases;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** All workloads that check their own calls. */
public final class CheckedWorkloads implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

    /** By their names in the report, in the order in which they start. */
    private final SequencedMap<String, CheckedWorkload> all = new LinkedHashMap<>();

    private final CollectionClients collections;
    private final Transfers transfers;
    private final LockHolders holders;

    public CheckedWorkloads(RunPlan plan, TorturedCluster cluster, Violations violations) {
        collections = new CollectionClients(cluster, violations);
        transfers = new Transfers(cluster, violations);
        holders = new LockHolders(plan, cluster, violations);
        all.put("script", new ScriptCounters(cluster, violations));
        all.put("collection", collections);
        all.put("document", new DocumentClients(cluster, violations));
        all.put("search", new SearchClients(cluster, violations));
        all.put("pop", new SharedQueue(cluster, violations));
        all.put("job", new ReliableQueue(cluster, violations));
        all.put("transfer", transfers);
        all.put("lock", holders);
        if (plan.longRequests()) {
            all.put("long", new LongRequestClients(cluster, violations));
        }
    }

    /** Whether a stored key was written by one of these workloads. */
    static boolean owns(String key) {
        return Databases.of(Bytes.utf8(key)) > 0
                || key.startsWith(ScriptCounters.KEY_PREFIX)
                || key.startsWith(CollectionClients.KEY_PREFIX)
                || key.startsWith(DocumentClients.KEY_PREFIX)
                || key.startsWith(Transfers.KEY_PREFIX)
                || key.startsWith(LockHolder.KEY_PREFIX);
    }

    /** Waits for the first lease and transfer, which {@link #check} requires and an early fault could prevent. */
    public void start(long seed) {
        all.values().forEach(workload -> workload.start(seed));
        Polling.until(
                START_TIMEOUT, () -> holders.wasAcquired() && transfers.counts().containsKey("applied"));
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

    /** Returns the number of calls by workload and outcome. */
    public Map<String, Map<String, Long>> counts() {
        return all.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().counts()));
    }

    @Override
    public void close() {
        all.reversed().values().forEach(CheckedWorkload::close);
    }
}
