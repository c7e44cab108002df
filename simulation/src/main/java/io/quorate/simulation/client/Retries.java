package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.core.cluster.Now;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.check.WriteIds;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.HashMap;
import java.util.Map;

/**
 * The retry policy of the clients. They retry writes with an unknown outcome, and resend some completed writes to test
 * deduplication.
 */
final class Retries {
    private static final int MAX_ATTEMPTS = 6;
    private static final long MAX_RETRY_NANOS = 8_000 * Now.NANOS_PER_MILLI;
    private static final double DUPLICATE_PROBABILITY = 0.1;

    private final SimulatedCluster cluster;
    private final ReplicaChecks invariants;
    private final Map<Id, Outcome> firstOutcomes = new HashMap<>();

    /** Includes the partition, because sessions of different partitions can have the same ID. */
    private record Id(int partition, Bytes writeId) {}

    Retries(SimulatedCluster cluster, ReplicaChecks invariants) {
        this.cluster = cluster;
        this.invariants = invariants;
    }

    /** Whether the write is idempotent and its outcome is still unknown. */
    boolean isUnresolved(PendingCall call, Outcome outcome) {
        return call.isIdempotent()
                && ((outcome instanceof Outcome.Unknown unknown && !unknown.forgotten())
                        || (outcome instanceof Outcome.NotApplied && call.attempt() > 1));
    }

    boolean mayRetry(PendingCall call) {
        return call.isIdempotent()
                && !isDuplicate(call)
                && call.attempt() < MAX_ATTEMPTS
                && cluster.time.nanos() - call.startNanos() < MAX_RETRY_NANOS;
    }

    /** Decides whether to resend a write that already has an outcome. */
    boolean shouldDuplicate(PendingCall call, Outcome outcome) {
        boolean isDefinite = outcome instanceof Outcome.Applied || outcome instanceof Outcome.ConditionFailed;
        if (!isDefinite || !mayRetry(call)) {
            return false;
        }
        if (call.attempt() > 1) {
            cluster.coverage.record(Coverage.RareEvent.RETRY_DEDUPLICATED);
        }
        boolean repeats = cluster.time.chance(DUPLICATE_PROBABILITY);
        if (repeats) {
            firstOutcomes.put(id(call), outcome);
        }
        return repeats;
    }

    /** Whether the call resends a write that already has an outcome. */
    boolean isDuplicate(PendingCall call) {
        return call.isIdempotent() && firstOutcomes.containsKey(id(call));
    }

    private static Id id(PendingCall call) {
        return new Id(call.partition(), call.write().flatMap(WriteIds::of).orElseThrow());
    }

    /** Checks that a duplicate gets the same outcome as the original. */
    void check(PendingCall call, Outcome outcome) {
        Outcome first = firstOutcomes.get(id(call));
        boolean same = switch (outcome) {
            case Outcome.Applied duplicate ->
                first instanceof Outcome.Applied before
                        && duplicate.revision().equals(before.revision())
                        && duplicate.existed() == before.existed()
                        && duplicate.result().equals(before.result());
            case Outcome.ConditionFailed duplicate -> duplicate.equals(first);
            case Outcome.NotApplied _, Outcome.Unknown _ -> true;
        };
        if (!same && !invariants.committed(call.partition()).wasReexecuted(id(call).writeId())) {
            throw new Violation(
                    Invariant.REPEATED_IS_DONE_ONCE,
                    "%s returned %s at first, but %s when retried".formatted(call, first, outcome));
        }
        if (outcome instanceof Outcome.Applied done) {
            cluster.coverage.record(Coverage.RareEvent.RETRY_DEDUPLICATED);
            if (done.revision().term() < invariants.establishedTerm(call.partition())) {
                cluster.coverage.record(Coverage.RareEvent.RETRY_DEDUPLICATED_AFTER_FAILOVER);
            }
        }
    }
}
