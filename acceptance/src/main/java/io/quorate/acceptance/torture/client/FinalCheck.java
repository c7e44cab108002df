package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/** The check at the end of a run: every key is readable, and all its replicas agree. */
public record FinalCheck(TorturedCluster cluster, KvClient kv, HistoryRecorder recorder) {
    private static final Duration KEY_TIMEOUT = Duration.ofSeconds(30);
    private static final int READERS = 16;
    private static final int MAX_DIFFERENCES = 20;

    /** Reads every key through the cluster (recorded in the history) and from each of its replicas. */
    public void run(List<String> keys) {
        ClusterStatus status = cluster.view().status();
        List<String> differences = keys.stream()
                .gather(Gatherers.mapConcurrent(READERS, key -> lastingDifference(key, status)))
                .flatMap(Optional::stream)
                .toList();
        differences.stream().limit(MAX_DIFFERENCES).forEach(cluster.violations::violation);
        int more = differences.size() - MAX_DIFFERENCES;
        cluster.violations.require(more <= 0, "%d more keys differ or cannot be read", more);
    }

    /** Retries until the replicas of the key agree, with a new status, because a replica may have moved meanwhile. */
    private Optional<String> lastingDifference(String key, ClusterStatus status) {
        return difference(key, status)
                .flatMap(_ -> Polling.untilSolved(
                        KEY_TIMEOUT, () -> difference(key, cluster.view().status())));
    }

    private Optional<String> difference(String key, ClusterStatus status) {
        List<String> gateway = List.of(RunPlan.WORKERS.get(Math.floorMod(key.hashCode(), RunPlan.WORKERS.size())));
        Operation read =
                recorder.record("final-read", key, new Call.Read(), () -> kv.call(gateway, key, new Call.Read()));
        if (!(read.result() instanceof Result.ReadValue(Optional<String> value, var _))) {
            return Optional.of(key + " cannot be read although the cluster is healthy");
        }
        List<String> replicas = status.replicas(RunPlan.partitionOf(key));
        for (String worker : replicas) {
            if (!(kv.readLocal(worker, key) instanceof Result.ReadValue(Optional<String> local, var _))) {
                return Optional.of(key + ": " + worker + " does not serve a local read");
            }
            if (!local.equals(value)) {
                return Optional.of(key + " is " + value + ", the replica of " + worker + " has " + local);
            }
        }
        return replicas.isEmpty() ? Optional.of(key + " has no replicas") : Optional.empty();
    }
}
