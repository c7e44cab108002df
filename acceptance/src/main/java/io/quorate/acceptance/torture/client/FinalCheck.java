package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.ControllerView;
import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.harness.Tasks;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.Violations;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** The check at the end of a run: every key is readable, and all its replicas agree. */
public final class FinalCheck {
    private static final Duration KEY_TIMEOUT = Duration.ofSeconds(30);
    private static final int READERS = 16;
    private static final int MAX_DIFFERENCES = 20;

    private final KvClient kv;
    private final HistoryRecorder recorder;
    private final ControllerView view;
    private final Violations violations;
    private volatile ClusterStatus status = ClusterStatus.UNKNOWN;

    public FinalCheck(KvClient kv, HistoryRecorder recorder, ControllerView view, Violations violations) {
        this.kv = kv;
        this.recorder = recorder;
        this.view = view;
        this.violations = violations;
    }

    /**
     * Reads every key through the cluster (recorded in the history) and from each of its replicas.
     *
     * @param firstClient the first unused client number
     */
    public void run(List<String> keys, int firstClient) {
        status = view.status();
        var readers = IntStream.range(0, READERS)
                .mapToObj(reader -> CompletableFuture.supplyAsync(
                        () -> differences(firstClient + reader, keys, reader), Tasks.THREADS))
                .toList();
        List<String> differences =
                readers.stream().flatMap(reader -> Tasks.join(reader).stream()).toList();
        differences.stream().limit(MAX_DIFFERENCES).forEach(violations::violation);
        if (differences.size() > MAX_DIFFERENCES) {
            violations.violation(differences.size() - MAX_DIFFERENCES + " more keys differ or cannot be read");
        }
    }

    /** Checks one reader's share of the keys. */
    private List<String> differences(int client, List<String> keys, int reader) {
        return IntStream.iterate(reader, i -> i < keys.size(), i -> i + READERS)
                .mapToObj(keys::get)
                .flatMap(key -> difference(client, key).stream())
                .toList();
    }

    /** Retries until the replicas of the key agree, and returns the remaining difference on timeout. */
    private Optional<String> difference(int client, String key) {
        return Polling.untilSolved(KEY_TIMEOUT, () -> {
            Optional<String> difference = currentDifference(client, key);
            if (difference.isPresent()) {
                // A replica may have moved meanwhile.
                status = view.status();
            }
            return difference;
        });
    }

    private Optional<String> currentDifference(int client, String key) {
        List<String> workers = RunPlan.WORKERS;
        String gateway = workers.get(Math.floorMod(key.hashCode(), workers.size()));
        Operation read = recorder.record(client, key, new Call.Read(), () -> kv.call(gateway, key, new Call.Read()));
        if (!(read.result() instanceof Result.ReadValue(Optional<String> value, var _))) {
            return Optional.of(key + " cannot be read although the cluster is healthy");
        }
        int partition = RunPlan.partitionOf(key);
        List<String> replicas = status.replicas(partition);
        for (String worker : replicas) {
            Optional<Result.ReadValue> local = kv.readLocal(worker, key);
            if (local.isEmpty()) {
                return Optional.of(key + ": " + worker + " does not serve a local read");
            }
            if (!local.get().value().equals(value)) {
                return Optional.of(key + " is " + value + ", the replica of " + worker + " has "
                        + local.get().value());
            }
        }
        return replicas.isEmpty() ? Optional.of(key + " has no replicas") : Optional.empty();
    }
}
