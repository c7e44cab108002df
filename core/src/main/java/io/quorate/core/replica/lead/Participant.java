package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.activity.TransactionCounts;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.entry.TransactionLog;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.Next;
import io.quorate.core.replica.lead.pipeline.PipelineRequest;
import io.quorate.core.replica.lead.pipeline.ReadOnlyDatabases;
import io.quorate.core.replica.lead.pipeline.RequestView;
import io.quorate.core.replica.lead.pipeline.WriteLimits;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.resource.DiskSpace;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.EntrySizes;
import io.quorate.core.transaction.KeyUse;
import io.quorate.core.transaction.TransactionId;
import io.quorate.core.transaction.TransactionRecord.Intent;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A leader's part in the transactions that other partitions decide: it locks keys, returns their records, and applies
 * the changes that the coordinator sends. An intent never times out, because the transaction may have committed. The
 * leader asks the coordinator about those that have grown old.
 */
final class Participant implements LeaderComponent {
    /** The age at which the coordinator is asked about an intent, and the pause between such questions. */
    private static final long ASK_NANOS = 200 * Now.NANOS_PER_MILLI;

    private static final long CALL_NANOS = 1_000 * Now.NANOS_PER_MILLI;
    private static final long MAX_COMMIT_DELAY_NANOS = 10 * Now.NANOS_PER_MILLI;

    /** A reply takes no further page once it has this size. */
    private static final long PAGE_REPLY_BYTES = 2 << 20;

    private static final class Prepared {
        final int row;
        final Claim claim;
        final Revision revision;
        final long logTimeMillis;
        final long sinceNanos;
        long askAtNanos;

        Prepared(int row, Claim claim, Revision revision, long logTimeMillis, long sinceNanos) {
            this.row = row;
            this.claim = claim;
            this.revision = revision;
            this.logTimeMillis = logTimeMillis;
            this.sinceNanos = sinceNanos;
        }
    }

    /** A request of a coordinator. It can be repeated at the next leader, whatever it has logged. */
    private abstract class Call extends PipelineRequest {
        TransactionReply reply = TransactionReply.REFUSED;

        Call(Origin origin, long deadlineNanos) {
            super(leader, origin, deadlineNanos, null);
        }

        @Override
        protected void respond() {
            replica.reply(origin, reply);
        }

        @Override
        protected void reject(Problem problem, String detail) {
            replica.reply(origin, new TransactionReply.NotServed(problem, detail));
        }
    }

    private final class PrepareCall extends Call {
        private final TransactionRequest.Prepare request;
        private boolean isQueued;

        PrepareCall(Origin origin, TransactionRequest.Prepare request, long deadlineNanos) {
            super(origin, deadlineNanos);
            this.request = request;
        }

        @Override
        protected Next evaluate() {
            boolean wasReleased = isQueued && !queued.remove(request.id());
            Next next = wasReleased
                    ? Next.RESPOND
                    : read(this, request.keys(), request.maxBytes(), records -> prepare(this, request, records));
            isQueued = next instanceof Next.AwaitLocks;
            if (isQueued) {
                queued.add(request.id());
            }
            return next;
        }

        @Override
        protected void reject(Problem problem, String detail) {
            refused();
            super.reject(problem, detail);
        }

        @Override
        protected void refused() {
            if (isQueued) {
                queued.remove(request.id());
            }
        }
    }

    private final LeaderContext leader;
    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final OpenEntry openEntry;
    private final WriteLimits limits;
    private final Locks locks;

    private final TransactionLog log;

    /** In the order of their revisions. */
    private final Map<TransactionId, Prepared> intents = new LinkedHashMap<>();

    /** The transactions that wait for locks. A repeated request must not queue again. */
    private final Set<TransactionId> queued = new LinkedHashSet<>();

    private final Deque<Call> delayed = new ArrayDeque<>();
    private long delayedUntilNanos = Long.MAX_VALUE;

    Participant(LeaderContext leader, WriteLimits limits, TransactionLog log) {
        this.leader = leader;
        this.replica = leader.replica();
        this.context = leader.worker();
        this.term = leader.term();
        this.openEntry = leader.openEntry();
        this.limits = limits;
        this.locks = leader.locks();

        this.log = log;
    }

    void inherit(int row, Intent intent, Record record) {
        hold(
                intent.id(),
                new Prepared(row, Claim.of(intent), record.revision(), record.modifiedMillis(), context.nanos()),
                0);
    }

    private void hold(TransactionId id, Prepared prepared, long askAfterNanos) {
        intents.put(id, prepared);
        locks.acquire(prepared.claim);
        prepared.askAtNanos = context.nanos() + askAfterNanos;
        context.wakeBy(prepared.askAtNanos);
    }

    private Call call(Origin origin, long deadlineNanos, Function<Call, Next> evaluator) {
        return new Call(origin, deadlineNanos) {
            @Override
            protected Next evaluate() {
                return evaluator.apply(this);
            }
        };
    }

    void prepare(Origin origin, TransactionRequest.Prepare request, long deadlineNanos) {
        if (!queued.contains(request.id())) {
            new PrepareCall(origin, request, deadlineNanos).run();
        }
    }

    private Next prepare(Call call, TransactionRequest.Prepare request, List<Optional<Record>> records) {
        Prepared prepared = intents.get(request.id());
        if (prepared == null) {
            Intent intent = intent(request, records);
            Claim claim = Claim.of(intent);
            Optional<Next> obstacle = obstacle(call, request, claim);
            if (obstacle.isPresent()) {
                return obstacle.get();
            }
            // The entry must hold no other version of a key, because its position becomes the revision of the new one.
            openEntry.makeRoomFor(intent.exclusive(), Optional.empty());
            prepared = new Prepared(
                    log.add(intent), claim, openEntry.revision(), openEntry.logTimeMillis(), context.nanos());
            hold(request.id(), prepared, ASK_NANOS);
        }
        call.reply = new TransactionReply.Records(
                prepared.revision,
                prepared.logTimeMillis,
                replica.clock.offset(),
                watchAbsent(request.keys(), records),
                records);
        return new Next.Commit(context.rules.enforces(Rule.VOTE_AWAITS_COMMIT) ? prepared.revision.index() : 0);
    }

    /** A key that will expire is locked exclusively even for a read, so that nobody sees it expire before the commit. */
    private Intent intent(TransactionRequest.Prepare request, List<Optional<Record>> records) {
        Intent intent = new Intent(request.id(), new ArrayList<>(), new ArrayList<>());
        for (int index = 0; index < records.size(); index++) {
            KeyUse use = request.keys().get(index);
            if (use.changes()
                    || records.get(index)
                            .filter(record -> record.expiresMillis() != Record.NEVER)
                            .isPresent()) {
                intent.exclusive().add(use.key());
            } else if (context.rules.enforces(Rule.INTENT_LOCKS_READ_KEYS)) {
                intent.shared().add(use.key());
            }
        }
        return intent;
    }

    /** Returns how the request continues if the intent cannot be logged now. */
    private Optional<Next> obstacle(Call call, TransactionRequest.Prepare request, Claim claim) {
        if (!limits.readOnly.isEmpty()
                && limits.readOnly.refuses(
                        request.keys().stream().filter(KeyUse::changes).map(KeyUse::key))) {
            return Optional.of(new Next.Reject(ReadOnlyDatabases.REJECTION));
        }
        boolean addsData = request.keys().stream().anyMatch(use -> use.access() == KeyUse.Access.WRITE);
        Optional<Outcome.NotApplied> rejection = addsData && limits.pressure.diskSpace() != DiskSpace.SUFFICIENT
                ? Optional.of(limits.diskFull())
                : limits.backpressure(call.deadlineNanos, addsData);
        if (rejection.isEmpty() && !limits.sizes.isEmpty()) {
            List<Bytes> growing = request.keys().stream()
                    .filter(use -> use.access() == KeyUse.Access.WRITE)
                    .map(KeyUse::key)
                    .toList();
            Optional<Next> recount = limits.recount(call, growing.stream());
            if (recount.isPresent()) {
                return recount;
            }
            rejection = limits.sizeRejection(growing.stream());
        }
        if (rejection.isPresent()) {
            return rejection.map(Next.Reject::new);
        }
        if (intents.size() >= TransactionLog.MAX_OPEN) {
            return Optional.of(new Next.Reject(
                    Problem.OVERLOADED, "too many transactions are open in partition " + replica.partition));
        }
        return locks.blocks(claim) && context.rules.enforces(Rule.INTENT_AWAITS_LOCKS)
                ? Optional.of(request.waits() ? new Next.AwaitLocks(claim) : Next.RESPOND)
                : Optional.empty();
    }

    /** Continues with the records as of the end of the log, unless they are too large or must be loaded first. */
    private Next read(Call call, List<KeyUse> keys, long maxBytes, Function<List<Optional<Record>>, Next> then) {
        List<Optional<Record>> records = new ArrayList<>(keys.size());
        call.view.omitStrings(() -> new LinkedHashSet<>(keys.stream()
                .filter(use -> use.need() != KeyUse.Need.VALUE)
                .map(KeyUse::key)
                .toList()));
        long bytes = 0;
        for (int index = 0; index < keys.size() && bytes <= maxBytes; index++) {
            KeyUse use = keys.get(index);
            Optional<Record> record = use.need() == KeyUse.Need.NOTHING && !openEntry.mayHavePages()
                    ? Optional.empty()
                    : call.view.read(Space.KEYS, use.key());
            records.add(use.need() == KeyUse.Need.VALUE ? record : record.map(RequestView::withoutString));
            bytes += records.getLast()
                    .map(found -> found.value().bytes().length())
                    .orElse(0);
        }
        if (bytes > maxBytes) {
            return Next.RESPOND;
        }
        return call.view.hasMisses() ? Next.LOAD : then.apply(records);
    }

    /** A linearizable read of several keys. */
    void read(Origin origin, TransactionRequest.Read request, long deadlineNanos) {
        leader.lease().renew();
        call(origin, deadlineNanos, call -> read(call, request)).run();
    }

    private Next read(Call call, TransactionRequest.Read request) {
        if (!locks.isEmpty() && context.rules.enforces(Rule.READ_AWAITS_INTENTS)) {
            Map<Bytes, Claim.Mode> keys = new LinkedHashMap<>();
            request.keys().forEach(use -> keys.put(use.key(), Claim.Mode.SHARED));
            if (locks.blocks(Claim.toPass(keys))) {
                return new Next.AwaitLocks(Claim.toPass(keys));
            }
        }
        return read(call, request.keys(), request.maxBytes(), records -> {
            watchAbsent(request.keys(), records);
            return confirm(call, records);
        });
    }

    /** Watches the absent keys that WATCH may have named; returns the last removal of any absent key that is watched. */
    private Revision watchAbsent(List<KeyUse> uses, List<Optional<Record>> records) {
        Revision last = Revision.NONE;
        for (int index = 0; index < uses.size(); index++) {
            KeyUse use = uses.get(index);
            if (records.get(index)
                    .filter(record -> !record.expiredAt(openEntry.logTimeMillis()))
                    .isEmpty()) {
                if (!use.changes() && use.need() == KeyUse.Need.VERSION) {
                    openEntry.watchRemoval(use.key());
                }
                Revision removal = openEntry.removals.lastOf(use.key());
                last = removal.compareTo(last) > 0 ? removal : last;
            }
        }
        return last;
    }

    private Next confirm(Call call, List<Optional<Record>> records) {
        openEntry.revealRevisions();
        records.forEach(record -> record.ifPresent(found -> call.view.hasExpired(found.expiresMillis())));
        call.reply = new TransactionReply.Records(
                horizon(),
                openEntry.logTimeMillis(),
                replica.clock.offset(),
                context.rules.enforces(Rule.READ_NOTICES_REMOVALS) ? openEntry.removals.last() : Revision.NONE,
                records);
        return new Next.Confirm(call.view.requiredIndex());
    }

    /** The versions of an open intent will have its revision, although they take effect later. */
    private Revision horizon() {
        Revision unapplied = new Revision(term.number, replica.table.applied().index() + 1);
        return intents.isEmpty() || !context.rules.enforces(Rule.HORIZON_STOPS_AT_INTENT)
                ? unapplied
                : Collections.min(List.of(unapplied, intents.values().iterator().next().revision));
    }

    void readPages(Origin origin, TransactionRequest.ReadPages request, long deadlineNanos) {
        if (term.number < request.intent().term()) {
            replica.notLeader(origin);
        } else {
            call(origin, deadlineNanos, call -> readPages(call, request)).run();
        }
    }

    /** The pages cannot change while the intent locks the keys that own them. */
    private Next readPages(Call call, TransactionRequest.ReadPages request) {
        Prepared prepared = intents.get(request.id());

        if (prepared == null || !prepared.revision.equals(request.intent())) {
            return Next.RESPOND;
        }
        List<Optional<Record>> pages = new ArrayList<>();
        for (long bytes = 0; pages.size() < request.pages().size() && bytes < PAGE_REPLY_BYTES; ) {
            pages.add(call.view.read(Space.PAGES, request.pages().get(pages.size())));
            bytes += pages.getLast().map(Record::bytes).orElse(0L);
        }
        if (call.view.hasMisses()) {
            return Next.LOAD;
        }
        call.reply = new TransactionReply.Records(
                prepared.revision, prepared.logTimeMillis, ClockOffset.NONE, Revision.NONE, pages);
        return Next.RESPOND;
    }

    /**
     * While other intents are open, a commit waits briefly to share an entry with the next request. Its client has its
     * reply.
     */
    void commit(Origin origin, TransactionRequest.Commit request) {
        if (term.number < request.changes().term()) {
            if (context.rules.enforces(Rule.DEPOSED_LEADER_REFUSES_DECISION)) {
                replica.notLeader(origin);
            } else {
                replica.reply(origin, TransactionReply.DONE);
            }
            return;
        }
        delayed.add(call(origin, Long.MAX_VALUE, call -> applyCommit(call, request)));
        if (delayed.size() >= intents.size() || locks.waiting() > 0) {
            applyCommits();
        } else if (delayed.size() == 1) {
            delayedUntilNanos = context.nanos() + MAX_COMMIT_DELAY_NANOS;
            context.wakeBy(delayedUntilNanos);
        }
    }

    /** Ends the delay. Call it before any other request, which must not wait for the locks. */
    void applyCommits() {
        while (!delayed.isEmpty()) {
            delayed.removeFirst().run();
        }
        delayedUntilNanos = Long.MAX_VALUE;
    }

    /** Backpressure does not apply, because the transaction has committed. */
    private Next applyCommit(Call call, TransactionRequest.Commit request) {
        Revision revision = request.changes().position().revision();
        Prepared prepared = intents.get(request.id());
        if (prepared != null
                && (prepared.revision.equals(revision) || !context.rules.enforces(Rule.DECISION_NAMES_INTENT))) {
            apply(request.changes());
            remove(request.id(), openEntry.index());
        }
        call.reply = TransactionReply.DONE;
        return new Next.Commit(
                context.rules.enforces(Rule.ACKNOWLEDGMENT_AWAITS_COMMIT) ? openEntry.lastAssignedIndex() : 0);
    }

    private void apply(Entry changes) {
        if (!openEntry.hasRoomFor(changes.changes().size(), EntrySizes.of(changes))) {
            openEntry.close();
        }
        for (Change change : changes.changes()) {
            switch (change) {
                case Change.PutPage put ->
                    openEntry.mergePage(put.key(), put.record().value().bytes());
                case Change.DeletePage delete -> openEntry.mergePage(delete.key(), Bytes.EMPTY);
                default -> openEntry.add(change);
            }
        }
    }

    void release(Origin origin, TransactionId id) {
        queued.remove(id);
        remove(id, 0);
        replica.reply(origin, TransactionReply.DONE);
    }

    private void remove(TransactionId id, long changedIndex) {
        Prepared prepared = intents.remove(id);
        if (prepared != null) {
            log.remove(prepared.row);
            locks.release(prepared.claim, changedIndex);
        }
    }

    @Override
    public void tick() {
        if (delayedUntilNanos <= context.nanos()) {
            applyCommits();
        }
        context.wakeBy(delayedUntilNanos);
        if (!context.rules.enforces(Rule.PARTICIPANT_ASKS_ABOUT_INTENT)) {
            return;
        }
        intents.forEach((id, prepared) -> {
            if (prepared.askAtNanos > context.nanos()) {
                context.wakeBy(prepared.askAtNanos);
                return;
            }
            prepared.askAtNanos = Long.MAX_VALUE;
            context.calls.send(
                    id.coordinator(), new TransactionRequest.MayRelease(id), context.nanos() + CALL_NANOS, reply -> {
                        boolean hasAborted = reply instanceof TransactionReply.Done
                                || !context.rules.enforces(Rule.INTENT_AWAITS_ANSWER);
                        if (!term.hasEnded() && hasAborted) {
                            remove(id, 0);
                        }
                        prepared.askAtNanos = context.nanos() + ASK_NANOS;
                        context.wakeBy(prepared.askAtNanos);
                    });
        });
    }

    @Override
    public void stepDown() {
        applyCommits();
    }

    TransactionCounts.Totals totals() {
        long oldestNanos = intents.isEmpty()
                ? 0
                : context.nanos() - intents.values().iterator().next().sinceNanos;
        return new TransactionCounts.Totals(
                intents.size(), locks.lockedKeys(), locks.waiting(), oldestNanos / Now.NANOS_PER_MILLI, 0, 0, 0);
    }
}
