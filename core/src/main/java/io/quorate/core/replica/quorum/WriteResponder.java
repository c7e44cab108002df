package io.quorate.core.replica.quorum;

import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.catchup.WriteTracer;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.response.PendingWrite;
import io.quorate.core.replica.response.Responder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Responds to writes. If the client asked for more acknowledgements than the write quorum, the response waits for them.
 *
 * <p>Such a write commits like any other. At its deadline, the response reports the acknowledgements received so far.
 */
public final class WriteResponder implements LeaderComponent {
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

    /** Returns the rejection if the requested number of acknowledgements is out of range. */
    public Optional<Outcome> rejection(WriteRequest request) {
        int min = term.configuration.writeQuorum();
        int max = term.configuration.members().size();
        boolean fits = request.acks() == WriteRequest.AS_THE_CLUSTER
                || request.acks() == WriteRequest.ALL
                || (request.acks() >= min && request.acks() <= max);
        return fits
                ? Optional.empty()
                : Optional.of(new Outcome.NotApplied(
                        Problem.BAD_REQUEST,
                        ("w=%d is out of range: a write waits for at least WRITE_QUORUM=%d of its %d"
                                        + " replicas, and w may only raise that, to %d or all")
                                .formatted(request.acks(), min, max, max)));
    }

    /** Records a write's options for {@link #respond}. */
    public void register(Origin origin, WriteRequest request, long deadlineNanos) {
        long margin = Math.min(MAX_MARGIN_NANOS, Math.max(0, deadlineNanos - context.nanos()) / 8);
        if (request.explain()) {
            tracer.startTrace(origin, deadlineNanos - margin);
        }
        if (request.acks() != WriteRequest.AS_THE_CLUSTER) {
            int max = term.configuration.members().size();
            inFlight.put(origin, new AckRequirement(Math.min(request.acks(), max), deadlineNanos - margin));
        }
    }

    /** Whether a write waits for more than the write quorum, or for the traces of all peers. */
    boolean awaitsFurtherPeers() {
        return !inFlight.isEmpty() || !applied.isEmpty() || tracer.isActive();
    }

    public void appended(PendingWrite write) {
        if (tracer.isActive()) {
            tracer.appended(write);
        }
    }

    public void respond(Origin origin, Outcome outcome) {
        if (awaitsFurtherPeers()) {
            respondWithOptions(origin, outcome);
        } else {
            responder.written(origin, outcome);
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

    /** Whether a write that was forwarded twice is already applied and awaiting acknowledgements. */
    private boolean waits(Origin origin) {
        return !applied.isEmpty()
                && applied.stream().anyMatch(each -> each.origin().equals(origin));
    }

    /** Responds to the writes that have enough acknowledgements. */
    void acknowledged() {
        if (!applied.isEmpty()) {
            respondIf(each -> acks(each) >= each.wanted().acks());
        }
    }

    /** Responds to the writes whose deadline has arrived. */
    @Override
    public void tick() {
        tracer.tick();
        if (!applied.isEmpty()) {
            respondIf(each -> each.wanted().deadlineNanos() <= context.nanos());
            applied.forEach(each -> context.wakeBy(each.wanted().deadlineNanos()));
        }
    }

    /** Responds to all applied writes, because no further acknowledgements will arrive. */
    @Override
    public void stepDown() {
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
