package io.quorate.core.worker;

import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.replica.rules.ClockSteps;
import io.quorate.core.replica.state.Positions;
import io.quorate.core.replica.state.WorkerContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Knows how fresh the replicas on this worker are, from what leaders answer through it.
 *
 * <p>A linearizable answer at position p to a request taken at time s shows that a state with p has everything that was
 * acknowledged before s. The time at which the request was handed on does not count: it may have been handed on twice,
 * and answered by the leader that had it first. The same holds for a write that was applied as p, unless it repeats an
 * older one. This needs no extra message, and no clock but this worker's monotonic one.
 */
final class Freshness {
    /** The most proofs that are kept for a partition while its replica is behind; further ones are dropped. */
    static final int MAX_PROOFS = 8;

    private record Proof(long sinceNanos, LogPosition position) {}

    private final WorkerContext context;
    private final Map<Integer, Deque<Proof>> proofs = new TreeMap<>();
    private final ClockSteps steps;

    Freshness(WorkerContext context) {
        this.context = context;
        this.steps = new ClockSteps(context.now());
    }

    /** Whether a replica that has got so far may answer the read. */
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

    /** Learns from what a leader answered to a request. A repeated write shows nothing. */
    void observe(GatewayRequest request, int partition, ClientReply answer) {
        switch (answer) {
            case ClientReply.Read(ReadOutcome outcome) ->
                outcome.answeredBy()
                        .filter(served -> served.consistency() == Consistency.LINEARIZABLE)
                        .ifPresent(
                                served -> addProof(partition, request.receivedNanos, Positions.of(served.applied())));
            case ClientReply.Written(Outcome.Applied applied)
            when !request.request.isRetryable() ->
                addProof(partition, request.receivedNanos, Positions.of(applied.revision()));
            case ClientReply.Written _, ClientReply.Scanned _, ClientReply.Watched _ -> {}
        }
    }

    /** Notes that a state with this position has everything that was acknowledged before that time. */
    private void addProof(int partition, long sinceNanos, LogPosition position) {
        forgetAfterClockStep();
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

    /**
     * How stale a state of the partition may be: everything that it lacks was acknowledged within this time. Empty if
     * that is not known.
     */
    OptionalLong stalenessNanos(int partition, LogPosition applied) {
        forgetAfterClockStep();
        Deque<Proof> known = proofs.getOrDefault(partition, new ArrayDeque<>());
        Proof reached = null;
        while (!known.isEmpty()
                && context.rules.reaches(applied, known.getFirst().position())) {
            reached = known.removeFirst();
        }
        if (reached == null) {
            return OptionalLong.empty();
        }
        known.addFirst(reached);
        return OptionalLong.of(context.nanos() - reached.sinceNanos());
    }

    /**
     * Starts over after a clock step. While a machine is suspended, its monotonic clock stands still, but its replicas
     * grow stale.
     */
    private void forgetAfterClockStep() {
        if (steps.stepped(context.now())) {
            proofs.clear();
        }
    }
}
