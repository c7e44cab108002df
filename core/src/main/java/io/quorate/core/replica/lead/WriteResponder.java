package io.quorate.core.replica.lead;

import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.catchup.WriteTracer;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.PendingWrite;
import io.quorate.core.replica.state.Responder;
import io.quorate.core.replica.state.WorkerContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Answers a leader's writes. If a client wants more replicas than the write quorum to have its write on disk, the
 * answer waits until they do.
 *
 * <p>Such a write is applied when any other would be. If its deadline comes first, it is answered with the
 * acknowledgements that there are.
 */
final class WriteResponder {
    private static final long MAX_MARGIN_NANOS = 50 * Now.NANOS_PER_MILLI;

    private record AckRequirement(int acks, long deadlineNanos) {}

    private record Applied(Origin origin, AckRequirement wanted, Outcome.Applied outcome) {}

    private final WorkerContext context;
    private final LeaderTerm term;
    private final Responder responder;
    private final WriteTracer tracer;
    private final Map<Origin, AckRequirement> inFlight = new LinkedHashMap<>();
    private final List<Applied> applied = new ArrayList<>();

    WriteResponder(WorkerContext context, LeaderTerm term, Responder responder, WriteTracer tracer) {
        this.context = context;
        this.term = term;
        this.responder = responder;
        this.tracer = tracer;
    }

    /** The reason why a write cannot wait for that many replicas; empty if it can. */
    Optional<Outcome> rejection(WriteRequest request) {
        int min = term.configuration().writeQuorum();
        int max = term.configuration().members().size();
        boolean fits = request.acks() == WriteRequest.AS_THE_CLUSTER
                || request.acks() == WriteRequest.ALL
                || (request.acks() >= min && request.acks() <= max);
        return fits
                ? Optional.empty()
                : Optional.of(new Outcome.NotApplied(
                        Problem.BAD_REQUEST,
                        "w=%d is refused: a write waits for at least WRITE_QUORUM=%d of its %d replicas, and w may only raise that, to %d or all"
                                .formatted(request.acks(), min, max, max)));
    }

    /** Notes what the client of a write wants; {@link #respond} answers it. */
    void register(Origin origin, WriteRequest request, long deadlineNanos) {
        long margin = Math.min(MAX_MARGIN_NANOS, Math.max(0, deadlineNanos - context.nanos()) / 8);
        if (request.explain()) {
            tracer.startTrace(origin, deadlineNanos - margin);
        }
        if (request.acks() != WriteRequest.AS_THE_CLUSTER) {
            int max = term.configuration().members().size();
            inFlight.put(origin, new AckRequirement(Math.min(request.acks(), max), deadlineNanos - margin));
        }
    }

    /** Notes that a write is in the log. */
    void appended(PendingWrite write) {
        if (tracer.isActive()) {
            tracer.appended(write);
        }
    }

    void respond(Origin origin, Outcome outcome) {
        if (inFlight.isEmpty() && applied.isEmpty() && !tracer.isActive()) {
            responder.written(origin, outcome);
        } else {
            respondWithOptions(origin, outcome);
        }
    }

    private void respondWithOptions(Origin origin, Outcome outcome) {
        AckRequirement wanted = inFlight.remove(origin);
        if (wanted != null && outcome instanceof Outcome.Applied done) {
            applied.add(new Applied(origin, wanted, done));
            context.wakeBy(wanted.deadlineNanos());
            acknowledged();
        } else if (!waits(origin)) {
            tracer.respond(origin, outcome);
        }
    }

    /** Whether the write was handed on twice, and is already applied and to be answered later. */
    private boolean waits(Origin origin) {
        return !applied.isEmpty()
                && applied.stream().anyMatch(each -> each.origin().equals(origin));
    }

    /** Answers the writes that enough replicas have on disk by now. */
    void acknowledged() {
        if (!applied.isEmpty()) {
            respondIf(each -> acks(each) >= each.wanted().acks());
        }
    }

    /** Answers the writes that can wait no longer. */
    void tick() {
        tracer.tick();
        if (!applied.isEmpty()) {
            respondIf(each -> each.wanted().deadlineNanos() <= context.nanos());
            applied.forEach(each -> context.wakeBy(each.wanted().deadlineNanos()));
        }
    }

    /** Answers all applied writes, because from now on other leaders hear from the replicas. */
    void stepDown() {
        respondIf(_ -> true);
        inFlight.clear();
        tracer.stepDown();
    }

    private void respondIf(Predicate<Applied> due) {
        List<Applied> ready = applied.stream().filter(due).toList();
        applied.removeAll(ready);
        ready.forEach(each -> tracer.respond(each.origin(), each.outcome().with(acks(each))));
    }

    private int acks(Applied write) {
        return Math.max(
                write.outcome().acks(),
                term.acknowledgements(write.outcome().revision().index()));
    }
}
