package io.quorate.core.replica.catchup;

import io.quorate.api.Explanation;
import io.quorate.api.Outcome;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.Replication;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.PendingWrite;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Answers a leader's writes, and explains those whose clients asked how they went: which replica did what, and when.
 *
 * <p>Other writes are not timed, and nothing is kept or sent for them. A follower is told beforehand to trace such an
 * entry, and reports when it has applied it. The answer waits for these reports, for a quarter of a second at most.
 */
public final class WriteTracer {
    /** How many writes of one leader are explained at once; further ones are answered without an explanation. */
    static final int MAX_TRACES = 64;

    private static final long REPORT_TIMEOUT_NANOS = 250 * Now.NANOS_PER_MILLI;

    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final Map<Origin, WriteTrace> traces = new LinkedHashMap<>();

    public WriteTracer(Replica replica, WorkerContext context, LeaderTerm term) {
        this.replica = replica;
        this.context = context;
        this.term = term;
    }

    /** Whether any write is to be explained. */
    public boolean isActive() {
        return !traces.isEmpty();
    }

    /** Traces a write that its answer, due by that time, has to explain. */
    public void startTrace(Origin origin, long respondByNanos) {
        if (traces.size() < MAX_TRACES) {
            traces.put(origin, new WriteTrace(context.nanos(), respondByNanos));
        }
    }

    /** Notes that a write is in the log. */
    public void appended(PendingWrite write) {
        WriteTrace trace = traces.get(write.origin);
        if (trace != null) {
            trace.appended(write.revision, context.nanos());
        }
    }

    /**
     * Notes that entries are about to be sent to another replica, and asks it to trace those that are to be explained.
     */
    void sending(Progress progress, long firstIndex, int count) {
        for (WriteTrace trace : traces.values()) {
            if (trace.isWithin(firstIndex, firstIndex + count) && trace.sending(progress.member, context.nanos())) {
                context.emit(new Effect.SendRequest(
                        progress.member.worker(),
                        new Replication.Trace(replica.partition, term.number(), context.self, trace.index())));
            }
        }
    }

    /** Notes that another replica has everything up to the index on disk. */
    public void acknowledged(Progress progress, long index) {
        traces.values().stream()
                .filter(trace -> trace.isUpTo(index))
                .forEach(trace -> trace.acknowledged(progress.member, context.nanos()));
    }

    /** Takes another replica's report on an entry. */
    public void traced(Progress progress, Replication.Traced reply) {
        traces.values().stream()
                .filter(trace -> trace.isWithin(reply.index(), reply.index() + 1))
                .forEach(trace -> trace.traced(progress.member, reply));
        respondToComplete();
    }

    /** Notes that the leader's own disk has everything up to the index. */
    public void durable(long index) {
        traces.values().stream()
                .filter(trace -> trace.isUpTo(index))
                .forEach(trace -> trace.acknowledged(context.self, context.nanos()));
    }

    /** Notes that everything up to the index is committed. */
    public void committed(long index) {
        traces.values().stream()
                .filter(trace -> trace.isUpTo(index))
                .forEach(trace -> trace.committed(context.nanos()));
    }

    public void respond(Origin origin, Outcome outcome) {
        WriteTrace trace = traces.get(origin);
        if (trace != null && outcome instanceof Outcome.Applied applied && trace.explains(applied)) {
            trace.responded(applied, context.nanos(), context.nanos() + REPORT_TIMEOUT_NANOS);
            respondToComplete();
        } else {
            traces.remove(origin);
            replica.responder().written(origin, outcome);
        }
    }

    public void tick() {
        if (!traces.isEmpty()) {
            respondToComplete();
        }
    }

    public void stepDown() {
        List.copyOf(traces.keySet()).forEach(origin -> {
            WriteTrace trace = traces.remove(origin);
            if (trace != null) {
                trace.outcome().ifPresent(applied -> replica.responder().written(origin, applied));
            }
        });
    }

    private void respondToComplete() {
        List<Origin> complete = new ArrayList<>();
        traces.forEach((origin, trace) -> {
            if (trace.isComplete(term.configuration()) || trace.respondByNanos() <= context.nanos()) {
                complete.add(origin);
            } else {
                context.wakeBy(trace.respondByNanos());
            }
        });
        for (Origin origin : complete) {
            WriteTrace trace = traces.remove(origin);
            if (trace != null) {
                Explanation explanation =
                        trace.explanation(replica.partition, context.self, term.configuration(), context.nanos());
                trace.outcome().ifPresent(applied -> replica.responder().written(origin, applied.with(explanation)));
            }
        }
    }
}
