package io.quorate.core.replica.catchup;

import io.quorate.api.Explanation;
import io.quorate.api.Outcome;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.Replication;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.response.PendingWrite;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Traces the writes whose clients asked for an explanation, and attaches the per-replica timings to the response.
 *
 * <p>Other writes cost nothing. A follower is asked in advance to trace the entry, and reports when it has applied it.
 * The response waits at most 250 ms for these reports.
 */
public final class WriteTracer {
    /** The maximum number of concurrent traces per leader; further writes get no explanation. */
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

    /** Whether any write is being traced. */
    public boolean isActive() {
        return !traces.isEmpty();
    }

    /** Starts tracing a write whose response is due at the given time. */
    public void startTrace(Origin origin, long respondByNanos) {
        if (traces.size() < MAX_TRACES) {
            traces.put(origin, new WriteTrace(context.nanos(), respondByNanos));
        }
    }

    public void appended(PendingWrite write) {
        WriteTrace trace = traces.get(write.origin);
        if (trace != null) {
            trace.appended(write.revision, context.nanos());
        }
    }

    /** Records that entries are about to be sent to a peer, and asks it to time the traced ones. */
    void sending(Progress progress, long firstIndex, int count) {
        for (WriteTrace trace : traces.values()) {
            if (trace.isWithin(firstIndex, firstIndex + count) && trace.sending(progress.member, context.nanos())) {
                context.emit(new Effect.SendRequest(
                        progress.member.worker(),
                        new Replication.Trace(replica.partition, term.number, context.self, trace.index())));
            }
        }
    }

    public void acknowledged(Progress progress, long index) {
        upTo(index).forEach(trace -> trace.acknowledged(progress.member, context.nanos()));
    }

    public void traced(Progress progress, Replication.Traced reply) {
        traces.values().stream()
                .filter(trace -> trace.isWithin(reply.index(), reply.index() + 1))
                .forEach(trace -> trace.traced(progress.member, reply));
        respondToComplete();
    }

    /** Records that the leader's own log is durable up to the index. */
    public void durable(long index) {
        upTo(index).forEach(trace -> trace.acknowledged(context.self, context.nanos()));
    }

    public void committed(long index) {
        upTo(index).forEach(trace -> trace.committed(context.nanos()));
    }

    public void respond(Origin origin, Outcome outcome) {
        WriteTrace trace = traces.get(origin);
        if (trace != null && outcome instanceof Outcome.Applied applied && trace.explains(applied)) {
            trace.responded(applied, context.nanos(), context.nanos() + REPORT_TIMEOUT_NANOS);
            respondToComplete();
        } else {
            traces.remove(origin);
            replica.responder.written(origin, outcome);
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
                trace.outcome().ifPresent(applied -> replica.responder.written(origin, applied));
            }
        });
    }

    private Stream<WriteTrace> upTo(long index) {
        return traces.values().stream().filter(trace -> trace.isUpTo(index));
    }

    private void respondToComplete() {
        List<Origin> complete = new ArrayList<>();
        traces.forEach((origin, trace) -> {
            if (trace.isComplete(term.configuration) || trace.respondByNanos() <= context.nanos()) {
                complete.add(origin);
            } else {
                context.wakeBy(trace.respondByNanos());
            }
        });
        for (Origin origin : complete) {
            WriteTrace trace = traces.remove(origin);
            if (trace != null) {
                Explanation explanation =
                        trace.explanation(replica.partition, context.self, term.configuration, context.nanos());
                trace.outcome().ifPresent(applied -> replica.responder.written(origin, applied.with(explanation)));
            }
        }
    }
}
