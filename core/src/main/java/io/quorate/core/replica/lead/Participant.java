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
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.state.DiskSpace;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.Positions;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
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
import org.jspecify.annotations.Nullable;

/**
 * A leader's part in the transactions that other partitions decide: it locks keys, returns their records, and applies the
 * changes that the home sends. An intent never times out, because the transaction may have committed. The leader asks the
 * home about those that have grown old.
 */
final class Participant {
    /** The age at which the home is asked about an intent, and the pause between such questions. */
    private static final long ASK_NANOS = 200 * Now.NANOS_PER_MILLI;

    private static final long CALL_NANOS = 1_000 * Now.NANOS_PER_MILLI;
    private static final long MAX_COMMIT_DELAY_NANOS = 10 * Now.NANOS_PER_MILLI;

    /** A reply takes no further page once it has this size. */
    private static final long PAGE_REPLY_BYTES = 2 << 20;

    private static final class Prepared {
        final int slot;
        final Claim claim;
        final Revision revision;
        final long logTimeMillis;
        final long sinceNanos;
        long askAtNanos;

        Prepared(int slot, Claim claim, Revision revision, long logTimeMillis, long sinceNanos) {
            this.slot = slot;
            this.claim = claim;
            this.revision = revision;
            this.logTimeMillis = logTimeMillis;
            this.sinceNanos = sinceNanos;
        }
    }

    private record Call(Origin origin, long deadlineNanos, RunView view) {}

    private record DelayedCommit(Origin origin, TransactionRequest.Commit request) {}

    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final Batch batch;
    private final Lease lease;
    private final WriteLimits limits;
    private final Locks locks;

    private final TransactionLog log;

    /** In the order of their revisions. */
    private final Map<TransactionId, Prepared> intents = new LinkedHashMap<>();

    /** The transactions that wait for locks. A repeated request must not queue again. */
    private final Set<TransactionId> queued = new LinkedHashSet<>();

    private final Deque<DelayedCommit> delayed = new ArrayDeque<>();
    private long delayedUntilNanos = Long.MAX_VALUE;

    Participant(
            Replica replica,
            WorkerContext context,
            LeaderTerm term,
            Batch batch,
            Lease lease,
            WriteLimits limits,
            Locks locks,
            TransactionLog log) {
        this.replica = replica;
        this.context = context;
        this.term = term;
        this.batch = batch;
        this.lease = lease;
        this.limits = limits;
        this.locks = locks;

        this.log = log;
    }

    void inherit(int slot, Intent intent, Record record) {
        hold(
                intent.id(),
                new Prepared(slot, Claim.of(intent), record.revision(), record.modifiedMillis(), context.nanos()),
                0);
    }

    private void hold(TransactionId id, Prepared prepared, long askAfterNanos) {
        intents.put(id, prepared);
        locks.acquire(prepared.claim);
        prepared.askAtNanos = context.nanos() + askAfterNanos;
        context.wakeBy(prepared.askAtNanos);
    }

    private Call call(Origin origin, long deadlineNanos) {
        return new Call(origin, deadlineNanos, new RunView(replica, context, batch));
    }

    void prepare(Origin origin, TransactionRequest.Prepare request, long deadlineNanos) {
        if (!queued.contains(request.id())) {
            prepare(call(origin, deadlineNanos), request);
        }
    }

    private void prepare(Call call, TransactionRequest.Prepare request) {
        List<Optional<Record>> records = read(call, request.keys(), request.maxBytes(), () -> prepare(call, request));
        if (records == null) {
            return;
        }
        Prepared prepared = intents.get(request.id());
        if (prepared == null) {
            Intent intent = intent(request, records);
            Claim claim = Claim.of(intent);
            if (!admit(call, request, claim)) {
                return;
            }
            // The entry must hold no other version of a key, because its position becomes the revision of the new one.
            batch.makeRoomFor(intent.exclusive(), Optional.empty());
            prepared = new Prepared(log.add(intent), claim, batch.revision(), batch.logTimeMillis(), context.nanos());
            hold(request.id(), prepared, ASK_NANOS);
        }
        var vote = new TransactionReply.Records(
                prepared.revision, prepared.logTimeMillis, replica.clock().offset(), Revision.NONE, records);
        replyWhenApplied(call.origin(), context.rules.votesAfterCommit() ? prepared.revision.index() : 0, vote);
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
            } else if (context.rules.locksReadKeys()) {
                intent.shared().add(use.key());
            }
        }
        return intent;
    }

    /** Returns whether the intent can be logged now. If not, the request has been answered or queued. */
    private boolean admit(Call call, TransactionRequest.Prepare request, Claim claim) {
        boolean addsData = request.keys().stream().anyMatch(use -> use.access() == KeyUse.Access.WRITE);
        Optional<Outcome.NotApplied> rejection = addsData && context.diskSpace() != DiskSpace.SUFFICIENT
                ? Optional.of(limits.diskFull())
                : limits.backpressure(call.deadlineNanos(), addsData);
        if (rejection.isPresent()) {
            reject(call, rejection.get().problem(), rejection.get().detail());
        } else if (intents.size() >= TransactionLog.MAX_OPEN) {
            reject(call, Problem.OVERLOADED, "too many transactions are open in partition " + replica.partition);
        } else if (!locks.blocks(claim) || !context.rules.intentsWaitForLocks()) {
            return true;
        } else if (request.waits()) {
            queued.add(request.id());
            call.view().discardLoaded();
            locks.await(
                    claim,
                    call.deadlineNanos(),
                    () -> {
                        if (queued.remove(request.id())) {
                            prepare(call, request);
                        } else {
                            reply(call.origin(), TransactionReply.REFUSED);
                        }
                    },
                    detail -> {
                        queued.remove(request.id());
                        reject(call, Problem.OVERLOADED, detail);
                    });
        } else {
            reply(call.origin(), TransactionReply.REFUSED);
        }
        return false;
    }

    /** Returns the records as of the end of the log; or null, if the request has been answered or is loading them. */
    private @Nullable List<Optional<Record>> read(Call call, List<KeyUse> keys, long maxBytes, Runnable again) {
        if (term.hasEnded()) {
            notLeader(call.origin());
            return null;
        }
        List<Optional<Record>> records = new ArrayList<>(keys.size());
        call.view()
                .omitStrings(() -> new LinkedHashSet<>(keys.stream()
                        .filter(use -> use.need() != KeyUse.Need.VALUE)
                        .map(KeyUse::key)
                        .toList()));
        long bytes = 0;
        for (int index = 0; index < keys.size() && bytes <= maxBytes; index++) {
            KeyUse use = keys.get(index);
            Optional<Record> record = use.need() == KeyUse.Need.NOTHING && !batch.mayHavePages()
                    ? Optional.empty()
                    : call.view().read(Space.KEYS, use.key());
            records.add(use.need() == KeyUse.Need.VALUE ? record : record.map(RunView::withoutString));
            bytes += records.getLast()
                    .map(found -> found.value().bytes().length())
                    .orElse(0);
        }
        if (bytes > maxBytes) {
            reply(call.origin(), TransactionReply.REFUSED);
        } else if (call.view().hasMisses()) {
            call.view().load(again, () -> notLeader(call.origin()));
        } else {
            return records;
        }
        return null;
    }

    /** A linearizable read of several keys. */
    void read(Origin origin, TransactionRequest.Read request, long deadlineNanos) {
        lease.renew();
        read(call(origin, deadlineNanos), request);
    }

    private void read(Call call, TransactionRequest.Read request) {
        if (!term.hasEnded() && !locks.isEmpty() && context.rules.readsWaitForIntents()) {
            Map<Bytes, Claim.Mode> keys = new LinkedHashMap<>();
            request.keys().forEach(use -> keys.put(use.key(), Claim.Mode.SHARED));
            if (locks.blocks(Claim.toPass(keys))) {
                call.view().discardLoaded();
                locks.await(
                        Claim.toPass(keys),
                        call.deadlineNanos(),
                        () -> read(call, request),
                        detail -> reject(call, Problem.OVERLOADED, detail));
                return;
            }
        }
        List<Optional<Record>> records = read(call, request.keys(), request.maxBytes(), () -> read(call, request));
        if (records == null) {
            return;
        }
        batch.revealRevisions();
        records.forEach(record -> record.ifPresent(found -> call.view().hasExpired(found.expiresMillis())));
        var reply = new TransactionReply.Records(
                horizon(),
                batch.logTimeMillis(),
                replica.clock().offset(),
                context.rules.tracksRemovals() ? batch.lastRemoval() : Revision.NONE,
                records);
        long readNanos = context.nanos();
        log.whenApplied(
                call.view().requiredIndex(),
                () -> lease.confirm(new Lease.PendingResponse(
                        call.origin(),
                        readNanos,
                        call.deadlineNanos(),
                        () -> reply(call.origin(), reply),
                        detail -> reject(call, Problem.NO_QUORUM, detail))),
                () -> notLeader(call.origin()));
    }

    /** The versions of an open intent will have its revision, although they take effect later. */
    private Revision horizon() {
        Revision unapplied =
                new Revision(term.number(), replica.table().applied().index() + 1);
        return intents.isEmpty() || !context.rules.intentsLimitHorizon()
                ? unapplied
                : Collections.min(List.of(unapplied, intents.values().iterator().next().revision));
    }

    void readPages(Origin origin, TransactionRequest.ReadPages request, long deadlineNanos) {
        readPages(call(origin, deadlineNanos), request);
    }

    /** The pages cannot change while the intent locks the keys that own them. */
    private void readPages(Call call, TransactionRequest.ReadPages request) {
        Prepared prepared = intents.get(request.id());
        if (term.hasEnded() || term.number() < request.intent().term()) {
            notLeader(call.origin());
            return;
        }
        if (prepared == null || !prepared.revision.equals(request.intent())) {
            reply(call.origin(), TransactionReply.REFUSED);
            return;
        }
        List<Optional<Record>> pages = new ArrayList<>();
        for (long bytes = 0; pages.size() < request.pages().size() && bytes < PAGE_REPLY_BYTES; ) {
            pages.add(call.view().read(Space.PAGES, request.pages().get(pages.size())));
            bytes += pages.getLast().map(Record::bytes).orElse(0L);
        }
        if (call.view().hasMisses()) {
            call.view().load(() -> readPages(call, request), () -> notLeader(call.origin()));
        } else {
            reply(
                    call.origin(),
                    new TransactionReply.Records(
                            prepared.revision, prepared.logTimeMillis, ClockOffset.NONE, Revision.NONE, pages));
        }
    }

    /** While other intents are open, a commit waits briefly to share an entry with the next request. Its client has its reply. */
    void commit(Origin origin, TransactionRequest.Commit request) {
        delayed.add(new DelayedCommit(origin, request));
        if (delayed.size() >= intents.size() || locks.waiting() > 0) {
            applyCommits();
        } else if (delayed.size() == 1) {
            delayedUntilNanos = context.nanos() + MAX_COMMIT_DELAY_NANOS;
            context.wakeBy(delayedUntilNanos);
        }
    }

    /** Ends the delay. Call it before any other request, which must not wait for the locks, and when the term has ended. */
    void applyCommits() {
        while (!delayed.isEmpty()) {
            DelayedCommit next = delayed.removeFirst();
            if (term.hasEnded()) {
                notLeader(next.origin());
            } else {
                applyCommit(next.origin(), next.request());
            }
        }
        delayedUntilNanos = Long.MAX_VALUE;
    }

    /** Backpressure does not apply, because the transaction has committed. */
    private void applyCommit(Origin origin, TransactionRequest.Commit request) {
        Revision revision = Positions.revision(request.changes().position());
        Prepared prepared = intents.get(request.id());
        if (prepared != null && context.rules.commitsIntent(prepared.revision, revision)) {
            apply(request.changes());
            remove(request.id(), batch.index());
        } else if (term.number() < revision.term()) {
            if (context.rules.acknowledgesLaterIntents()) {
                reply(origin, TransactionReply.DONE);
            } else {
                notLeader(origin);
            }
            return;
        }
        replyWhenApplied(
                origin, context.rules.acknowledgesAfterCommit() ? batch.lastAssignedIndex() : 0, TransactionReply.DONE);
    }

    private void apply(Entry changes) {
        if (!batch.hasRoomFor(changes.changes().size(), EntrySizes.of(changes))) {
            batch.close();
        }
        for (Change change : changes.changes()) {
            switch (change) {
                case Change.PutPage put ->
                    batch.mergePage(put.key(), put.record().value().bytes());
                case Change.DeletePage delete -> batch.mergePage(delete.key(), Bytes.EMPTY);
                default -> batch.add(change);
            }
        }
    }

    void release(Origin origin, TransactionId id) {
        queued.remove(id);
        remove(id, 0);
        reply(origin, TransactionReply.DONE);
    }

    private void remove(TransactionId id, long changedIndex) {
        Prepared prepared = intents.remove(id);
        if (prepared != null) {
            log.remove(prepared.slot);
            locks.release(prepared.claim, changedIndex);
        }
    }

    void tick() {
        if (delayedUntilNanos <= context.nanos()) {
            applyCommits();
        }
        context.wakeBy(delayedUntilNanos);
        if (!context.rules.asksAboutIntents()) {
            return;
        }
        intents.forEach((id, prepared) -> {
            if (prepared.askAtNanos > context.nanos()) {
                context.wakeBy(prepared.askAtNanos);
                return;
            }
            prepared.askAtNanos = Long.MAX_VALUE;
            context.calls.send(
                    id.home(), new TransactionRequest.MayRelease(id), context.nanos() + CALL_NANOS, reply -> {
                        if (!term.hasEnded() && context.rules.releasesIntent(reply instanceof TransactionReply.Done)) {
                            remove(id, 0);
                        }
                        prepared.askAtNanos = context.nanos() + ASK_NANOS;
                        context.wakeBy(prepared.askAtNanos);
                    });
        });
    }

    TransactionCounts.Totals totals() {
        long oldestNanos = intents.isEmpty()
                ? 0
                : context.nanos() - intents.values().iterator().next().sinceNanos;
        return new TransactionCounts.Totals(
                intents.size(), locks.lockedKeys(), locks.waiting(), oldestNanos / Now.NANOS_PER_MILLI, 0, 0, 0);
    }

    private void replyWhenApplied(Origin origin, long index, TransactionReply reply) {
        log.whenApplied(index, () -> reply(origin, reply), () -> notLeader(origin));
    }

    private void reject(Call call, Problem problem, String detail) {
        reply(call.origin(), new TransactionReply.NotServed(problem, detail));
    }

    private void reply(Origin origin, TransactionReply reply) {
        replica.reply(origin, reply);
    }

    private void notLeader(Origin origin) {
        replica.responder().notLeader(origin, replica.term());
    }
}
