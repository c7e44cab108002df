package io.quorate.core.worker.gateway;

import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.rules.ClockSteps;
import io.quorate.core.replica.rules.Rule;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Bounds the staleness of this worker's replicas, using the leaders' replies that pass through its gateway.
 *
 * <p>A linearizable reply at position p to a request received at time s proves that a state with p contains every write
 * acknowledged before s. So does a write applied at p, unless it may be a retry. The time of forwarding cannot be used,
 * because the reply may belong to an earlier attempt. This needs no extra messages and only the local monotonic clock.
 */
final class Freshness {
    /** The maximum number of proofs per partition while its replica lags; further ones are dropped. */
    static final int MAX_PROOFS = 8;

    private record Proof(long sinceNanos, LogPosition position) {}

    private final WorkerContext context;
    private final Map<Integer, Deque<Proof>> proofs = new TreeMap<>();
    private final ClockSteps steps;

    Freshness(WorkerContext context) {
        this.context = context;
        this.steps = new ClockSteps(context.now());
    }

    /** Whether a replica at this revision and staleness may serve the read. */
    static boolean satisfies(ReadRequest request, Revision applied, OptionalLong stalenessNanos) {
        return applied.compareTo(request.minRevision()) >= 0
                && switch (request.consistency()) {
                    case LINEARIZABLE -> false;
                    case LOCAL -> true;
                    case BOUNDED ->
                        stalenessNanos.isPresent()
                                && stalenessNanos.getAsLong() <= request.maxStalenessMillis() * Now.NANOS_PER_MILLI;
                };
    }

    static OptionalLong millis(OptionalLong nanos) {
        return nanos.isEmpty() ? nanos : OptionalLong.of(Math.ceilDiv(nanos.getAsLong(), Now.NANOS_PER_MILLI));
    }

    /** Extracts a proof from a leader's reply. An idempotent write proves nothing, as it may be a retry. */
    void observe(GatewayRequest request, int partition, ClientReply response) {
        switch (response) {
            case ClientReply.Read(ReadOutcome outcome) ->
                outcome.answeredBy()
                        .filter(served -> served.consistency() == Consistency.LINEARIZABLE)
                        .ifPresent(
                                served -> addProof(partition, request.receivedNanos, LogPosition.of(served.applied())));
            case ClientReply.Written(Outcome.Applied applied)
            when !request.request.isRetryable() ->
                addProof(partition, request.receivedNanos, LogPosition.of(applied.revision()));
            case ClientReply.Written _,
                    ClientReply.Executed _,
                    ClientReply.Scanned _,
                    ClientReply.Counted _,
                    ClientReply.Watched _,
                    ClientReply.Polled _,
                    ClientReply.Stepped _ -> {}
        }
    }

    /** Records that a state with this position contains every write acknowledged before that time. */
    private void addProof(int partition, long sinceNanos, LogPosition position) {
        invalidateAfterClockStep();
        if (sinceNanos < steps.lastNanos()) {
            return;
        }
        Deque<Proof> known = proofs.computeIfAbsent(partition, _ -> new ArrayDeque<>());
        if (!known.isEmpty() && known.getLast().sinceNanos() >= sinceNanos) {
            return;
        }
        while (!known.isEmpty() && known.getLast().position().compareTo(position) >= 0) {
            known.removeLast();
        }
        if (known.size() < MAX_PROOFS) {
            known.addLast(new Proof(sinceNanos, position));
        }
    }

    /** Returns an upper bound on the staleness of the state at {@code applied}; empty if none is known. */
    OptionalLong stalenessNanos(int partition, LogPosition applied) {
        invalidateAfterClockStep();
        Deque<Proof> known = proofs.getOrDefault(partition, new ArrayDeque<>());
        Proof reached = null;
        while (!known.isEmpty()
                && (applied.compareTo(known.getFirst().position()) >= 0
                        || !context.rules.enforces(Rule.FRESHNESS_AWAITS_APPLY))) {
            reached = known.removeFirst();
        }
        if (reached == null) {
            return OptionalLong.empty();
        }
        known.addFirst(reached);
        return OptionalLong.of(context.nanos() - reached.sinceNanos());
    }

    /**
     * Discards all proofs after a clock step. A suspended machine's monotonic clock stops while its replicas grow
     * stale.
     */
    private void invalidateAfterClockStep() {
        if (steps.stepped(context.now())) {
            proofs.clear();
        }
    }
}
