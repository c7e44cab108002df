package io.quorate.core.port;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Caller;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Software;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What a worker's front ends ask of it. Calls and answers are made on the worker's event loop. */
public interface WorkerService {
    /** The same service for somebody who asks; without this it serves nobody who has signed in. */
    default WorkerService as(Caller caller) {
        return this;
    }

    /** Writes through the partition's leader, wherever it is. The answer comes within the time-out. */
    void write(WriteRequest request, long timeoutMillis, Consumer<Outcome> callback);

    /**
     * Reads from the replica here if that is enough, otherwise from the partition's leader. If this worker has no
     * replica, a {@code LOCAL} read without a minimum is answered {@code MISDIRECTED}, with the names of those that
     * have one.
     */
    void read(ReadRequest request, long timeoutMillis, Consumer<ReadOutcome> callback);

    /** Reads some of a partition's keys, as of one moment, from its leader, wherever it is. */
    void scan(ScanRequest request, long timeoutMillis, Consumer<ScanOutcome> callback);

    /**
     * Waits for changes of some of a partition's keys at its leader, wherever it is. The answer comes within the
     * time-out.
     */
    void watch(WatchRequest request, long timeoutMillis, Consumer<WatchOutcome> callback);

    /** Lists keys held by this worker, ascending over all its partitions. */
    void keys(KeyQuery query, Consumer<KeyPage> callback);

    /** Compares every replica that follows with its leader's, and repairs those that differ. */
    void pull(Consumer<PullReport> callback);

    /** The map as this worker knows it. */
    ClusterMap map();

    WorkerStatus status();

    /** The checks of {@code /rolloutz} by name: a rolling update may continue when all of them hold. */
    default java.util.SequencedMap<String, Boolean> rolloutChecks() {
        return status().checks();
    }

    /**
     * Selects the keys to list.
     *
     * @param prefix the keys begin with it; may be empty
     * @param after the keys are greater than it; empty to start with the first
     * @param limit the most keys, 1 to 10,000
     */
    record KeyQuery(Bytes prefix, Optional<Bytes> after, int limit) {}

    /**
     * A page of keys.
     *
     * @param more whether keys follow the last one
     */
    record KeyPage(List<Bytes> keys, boolean more) {}

    /**
     * What {@link #pull} did.
     *
     * @param partitions how many replicas were to be compared
     * @param behind how many could not be compared in time
     * @param repaired how many differed and were replaced
     * @param snapshots how many snapshots were received
     * @param bytes their size
     * @param millis how long it took
     */
    record PullReport(int partitions, int behind, int repaired, int snapshots, long bytes, long millis) {}

    /**
     * The status of a worker.
     *
     * @param checks by name, whether each holds; the worker is ready if all do
     * @param software what the worker runs
     */
    record WorkerStatus(
            String worker,
            Optional<java.util.UUID> cluster,
            long incarnation,
            int partitionsHeld,
            int partitionsLed,
            boolean draining,
            java.util.SequencedMap<String, Boolean> checks,
            Software software) {
        /** Whether every check holds. */
        public boolean ready() {
            return checks.values().stream().allMatch(holds -> holds);
        }
    }
}
