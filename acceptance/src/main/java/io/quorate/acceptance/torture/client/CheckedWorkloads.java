package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.torture.cluster.ControllerView;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.acceptance.torture.cluster.Violations;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The workloads whose calls are not in the history, because each checks its own. */
public record CheckedWorkloads(
        ScriptCounters counters,
        CollectionClients collections,
        DocumentClients documents,
        SearchClients searches,
        SharedQueue queue,
        ReliableQueue jobs,
        Transfers transfers,
        LockHolders holders,
        Optional<LongRequestClients> longRequests)
        implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

    public CheckedWorkloads(RunPlan plan, TorturedCluster cluster, Violations violations) {
        this(
                new ScriptCounters(cluster, violations),
                new CollectionClients(cluster, violations),
                new DocumentClients(cluster, violations),
                new SearchClients(cluster, violations),
                new SharedQueue(cluster, violations),
                new ReliableQueue(cluster, violations),
                new Transfers(cluster, violations),
                new LockHolders(plan, cluster, violations),
                plan.longRequests() ? Optional.of(new LongRequestClients(cluster, violations)) : Optional.empty());
    }

    /** Whether a stored key was written by one of these workloads. */
    static boolean owns(String key) {
        return ScriptCounters.owns(key)
                || key.startsWith(DocumentClients.KEY_PREFIX)
                || key.startsWith(Transfers.KEY_PREFIX)
                || key.startsWith(LockHolder.KEY_PREFIX);
    }

    /** Waits for the first lease and transfer, which {@link #check} requires and an early fault could prevent. */
    public void start(long seed) {
        counters.start();
        collections.start(seed);
        documents.start();
        searches.start(seed);
        queue.start();
        jobs.start();
        transfers.start(seed);
        holders.start();
        longRequests.ifPresent(clients -> clients.start(seed));
        ControllerView.await(
                START_TIMEOUT, () -> holders.wasAcquired() && transfers.counts().containsKey("applied"));
    }

    /** The clients must be stopped and the cluster healthy. */
    public void check() {
        counters.check();
        collections.check();
        documents.check();
        searches.check();
        queue.check();
        jobs.check();
        transfers.check();
        holders.check();
        longRequests.ifPresent(LongRequestClients::check);
    }

    /** Returns the number of calls by workload and outcome. */
    public Map<String, Map<String, Long>> counts() {
        Map<String, Map<String, Long>> counts = new TreeMap<>(Map.of(
                "script",
                counters.counts(),
                "collection",
                collections.counts(),
                "document",
                documents.counts(),
                "search",
                searches.counts(),
                "pop",
                queue.counts(),
                "job",
                jobs.counts(),
                "transfer",
                transfers.counts(),
                "lock",
                holders.counts()));
        longRequests.ifPresent(clients -> counts.put("long", clients.counts()));
        return counts;
    }

    @Override
    public void close() {
        longRequests.ifPresent(LongRequestClients::close);
        holders.close();
        transfers.close();
        counters.close();
        collections.close();
        documents.close();
        searches.close();
        queue.close();
        jobs.close();
    }
}
