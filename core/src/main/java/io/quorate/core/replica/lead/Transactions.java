package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.activity.TransactionCounts;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.TransactionLog;
import io.quorate.core.replica.lead.pipeline.Coordinator;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.WriteLimits;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.TransactionTable;
import io.quorate.core.transaction.TransactionId;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.transaction.TransactionRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A leader's part in transactions across partitions. The {@link Coordinator} decides those whose first key is here, and
 * the {@link Participant} takes part in the others.
 */
final class Transactions {
    final Coordinator coordinator;
    final Participant participant;
    private final Replica replica;
    private final WorkerContext context;
    private final TransactionLog log;

    Transactions(LeaderContext leader, WriteLimits limits, TransactionCounts counts, Map<Integer, Revision> horizons) {
        this.replica = leader.replica();
        this.context = leader.worker();
        this.log = new TransactionLog(leader.openEntry());
        this.coordinator = new Coordinator(leader, log, counts, horizons);
        this.participant = new Participant(leader, limits, log);
    }

    List<LeaderComponent> components() {
        return List.of(coordinator, participant);
    }

    /** Takes over the intents and decisions of earlier leaders. */
    void inherit() {
        List<TransactionTable.Row> oldestFirst = replica.transactions()
                .used()
                .sorted(Comparator.comparing(row -> row.record.revision()))
                .toList();
        for (TransactionTable.Row row : oldestFirst) {
            log.inherit(row.number);
            if (row.content() instanceof TransactionRecord.Decision decision) {
                coordinator.inherit(row.number, decision);
            } else if (context.rules.enforces(Rule.LEADER_INHERITS_INTENTS)) {
                participant.inherit(row.number, (TransactionRecord.Intent) row.content(), row.record);
            }
        }
    }

    void handleStep(Origin origin, ClientRequest.Step step, long deadlineNanos) {
        if (context.rules.enforces(Rule.TRANSACTIONS_CARRY_ROUND)) {
            context.observe(step.round());
        }
        switch (step.request()) {
            case TransactionRequest.Prepare prepare -> participant.prepare(origin, prepare, deadlineNanos);
            case TransactionRequest.Read read -> participant.read(origin, read, deadlineNanos);
            case TransactionRequest.ReadPages pages -> participant.readPages(origin, pages, deadlineNanos);
            case TransactionRequest.Commit commit -> participant.commit(origin, commit);
            case TransactionRequest.Release(TransactionId id) -> participant.release(origin, id);
            case TransactionRequest.MayRelease(TransactionId id) -> coordinator.mayRelease(origin, id);
            case TransactionRequest.Pause(Bytes prefix) ->
                coordinator.pauses.pause(prefix, reply -> replica.reply(origin, reply));
            case TransactionRequest.Resume resume -> coordinator.resume(origin, resume.pause(), deadlineNanos);
        }
    }

    TransactionCounts.Totals totals() {
        return participant.totals().plus(new TransactionCounts.Totals(coordinator.decisions(), 0, 0, 0, 0, 0, 0));
    }
}
