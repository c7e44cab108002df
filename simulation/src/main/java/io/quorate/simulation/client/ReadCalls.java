package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.core.cluster.Now;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.SimulatedClock;
import io.quorate.simulation.machine.Violation;
import java.util.Map;
import java.util.TreeMap;

/** Chooses the consistency of reads, and checks the guarantees of bounded and local reads. */
public final class ReadCalls {
    private static final long MAX_STALENESS_MILLIS = 3_000;

    /** A slow clock stretches the staleness bound by this factor. */
    private static final double SLOW_CLOCK_FACTOR = 1 / (1 - SimulatedClock.MAX_DRIFT_PPM / 1e6);

    private static final long RETENTION_NANOS = 4 * MAX_STALENESS_MILLIS * Now.NANOS_PER_MILLI;

    private final SimulatedCluster cluster;

    /** The highest acknowledged revision, by partition and time. */
    private final Map<Integer, TreeMap<Long, Revision>> acknowledged = new TreeMap<>();

    public ReadCalls(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns a read request for the key.
     *
     * @param sample a random number from 0 to 0.4 that selects the consistency
     */
    ReadRequest request(Bytes key, int partition, double sample) {
        if (sample < 0.04) {
            return ReadRequest.local(key);
        }
        Revision known = acknowledgedBy(partition, cluster.time.nanos());
        if (sample < 0.06) {
            return ReadRequest.local(key).atLeast(known);
        }
        if (sample < 0.14) {
            long staleness = 1L + cluster.time.random.nextLong(MAX_STALENESS_MILLIS);
            ReadRequest bounded = ReadRequest.bounded(key, staleness);
            return sample < 0.07 ? bounded.atLeast(known) : bounded;
        }
        return ReadRequest.linearizable(key);
    }

    void acknowledged(int partition, Revision revision) {
        long now = cluster.time.nanos();
        TreeMap<Long, Revision> known = acknowledged.computeIfAbsent(partition, _ -> new TreeMap<>());
        if (known.isEmpty() || known.lastEntry().getValue().compareTo(revision) < 0) {
            known.put(now, revision);
        }
        Long retainedFrom = known.floorKey(now - RETENTION_NANOS);
        if (retainedFrom != null) {
            known.headMap(retainedFrom, false).clear();
        }
    }

    private Revision acknowledgedBy(int partition, long nanos) {
        var last = acknowledged.getOrDefault(partition, new TreeMap<>()).floorEntry(nanos);
        return last == null ? Revision.NONE : last.getValue();
    }

    public void onResponse(PendingCall call, ReadOutcome outcome) {
        outcome.answeredBy().ifPresent(served -> check(call, served));
        if (outcome instanceof ReadOutcome.NotServed(Problem problem, String detail)
                && problem == Problem.BAD_REQUEST) {
            throw new Violation(Invariant.READ_SEES_ITS_MINIMUM, "%s was rejected: %s".formatted(call, detail));
        }
    }

    private void check(PendingCall call, ReadOutcome.Served served) {
        if (served.applied().compareTo(call.read().minRevision()) < 0) {
            throw new Violation(Invariant.READ_SEES_ITS_MINIMUM, "%s was served by %s".formatted(call, served));
        }
        if (served.consistency() == Consistency.BOUNDED) {
            cluster.coverage.record(Coverage.RareEvent.BOUNDED_READ_BY_FOLLOWER);
            if (cluster.has(Feature.REGIONS)) {
                cluster.coverage.used(Feature.REGIONS);
            }
            long allowed = (long) (call.read().maxStalenessMillis() * Now.NANOS_PER_MILLI * SLOW_CLOCK_FACTOR);
            Revision required = acknowledgedBy(call.partition(), call.sentNanos() - allowed - 1);
            if (served.applied().compareTo(required) < 0) {
                throw new Violation(
                        Invariant.BOUNDED_READ_IS_FRESH_ENOUGH,
                        "%s was served by %s, but %s was acknowledged before the staleness bound"
                                .formatted(call, served, required));
            }
        }
        if (served.consistency().compareTo(call.read().consistency()) > 0) {
            throw new Violation(
                    Invariant.READ_IS_FRESH, "%s was served with weaker consistency by %s".formatted(call, served));
        }
    }
}
