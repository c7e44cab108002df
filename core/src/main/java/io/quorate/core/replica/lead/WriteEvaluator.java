package io.quorate.core.replica.lead;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.ItemResult;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.WriteName;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Key;
import io.quorate.core.log.Change;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.redis.Errors;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.evaluation.AtomicEvaluation;
import io.quorate.core.replica.evaluation.AtomicLimit;
import io.quorate.core.replica.evaluation.Evaluation;
import io.quorate.core.replica.evaluation.RemoteKeys;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.Next;
import io.quorate.core.replica.lead.pipeline.PipelineRequest;
import io.quorate.core.replica.lead.pipeline.ReadOnlyDatabases;
import io.quorate.core.replica.lead.pipeline.Transaction;
import io.quorate.core.replica.lead.pipeline.WriteLimits;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.quorum.RelaxedReplies;
import io.quorate.core.replica.quorum.WriteResponder;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.response.OrphanedWrites;
import io.quorate.core.replica.response.PendingWrite;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.table.EntrySizes;
import io.quorate.core.replica.table.Lookup;
import io.quorate.core.wire.ItemResultsV1;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain PipelineRequest evaluator} of the writes that arrive over HTTP. Unlike in etcd, the log holds the effects of
 * commands, not the commands. TLA+ action {@code AppendWrite}.
 *
 * <p>A command that depends on the key's state is evaluated against the uncommitted tail on top of the applied state. A
 * blind write is appended without a read, unless the partition has pages of collections, which it might have to drop, or
 * earlier writes are waiting for its key.
 */
final class WriteEvaluator {
    /** One write at this leader. */
    final class Attempt extends PipelineRequest {
        private final WriteRequest request;

        /** Set once this attempt has logged the write. */
        private @Nullable PendingWrite write;

        /** The response if it has not. */
        private Outcome outcome = OrphanedWrites.UNKNOWN;

        private boolean isReplay;

        private Attempt(Origin origin, WriteRequest request, long deadlineNanos, @Nullable Transaction transaction) {
            super(leader, origin, deadlineNanos, transaction);
            this.request = request;
        }

        @Override
        protected Next evaluate() {
            Optional<Next> recount =
                    limits.sizes.isEmpty() ? Optional.empty() : limits.recount(this, WriteLimits.growingKeys(request));
            if (recount.isPresent()) {
                return recount.get();
            }
            Optional<Outcome> rejection = limits.rejection(request, deadlineNanos);
            if (rejection.isPresent()) {
                return refuse(rejection.get());
            }
            for (int index = 0; index < request.commands().size(); index++) {
                Command command = request.commands().get(index);
                if (damagesInternalRecord(command)) {
                    return refuse(new Outcome.NotApplied(
                            Problem.BAD_REQUEST, "the write would damage " + Key.text(command.key())));
                }
                if (leader.worker().level() < FeatureLevel.V0_7
                        && Database.isEscaped(command.key())
                        && !(command instanceof Command.Get || command instanceof Command.Delete)) {
                    return refuse(new Outcome.NotApplied(Problem.BAD_REQUEST, Errors.NEW_NAME));
                }
            }
            if (request.opensSession()) {
                return deduplicator.openSession(this);
            }
            if (request.clears()) {
                return clear(this);
            }
            return request.name().isEmpty()
                    ? accept(this)
                    : deduplicator.intercept(this, request.name().get()).orElseGet(() -> accept(this));
        }

        Next logged(PendingWrite appended) {
            write = appended;
            responder.appended(appended);
            return new Next.Commit(appended.revision.index());
        }

        /** Ends with an outcome that reveals no state. */
        Next refuse(Outcome refusal) {
            outcome = refusal;
            return Next.RESPOND;
        }

        /** Ends with an outcome that follows from the log. */
        Next replay(Outcome recorded) {
            outcome = recorded;
            isReplay = true;
            return new Next.Commit(openEntry.lastAssignedIndex());
        }

        /** Ends with an outcome that a later write could change, such as a failed condition. */
        Next confirm(Outcome found) {
            outcome = found;
            return new Next.Confirm(openEntry.lastAssignedIndex());
        }

        /** The options {@code w} and {@code explain} are about disks, and the response to a retry counts a quorum of them. */
        @Override
        protected @Nullable Database onlyDatabase() {
            if (!leader.worker().hasRelaxed(leader.replica().partition)
                    || isReplay
                    || transaction != null
                    || request.opensSession()
                    || request.clears()
                    || request.acks() != WriteRequest.AS_THE_CLUSTER
                    || request.explain()) {
                return null;
            }
            Database database = Database.of(request.key());
            return request.commands().stream().allMatch(each -> RelaxedReplies.covers(database, each.key()))
                            || !rules.enforces(Rule.RELAXED_STAYS_IN_DATABASE)
                    ? database
                    : null;
        }

        @Override
        protected long throttledBytes() {
            return write == null ? 0 : EntrySizes.of(request.commands());
        }

        @Override
        protected void respond() {
            if (write == null) {
                responder.respond(origin, outcome);
            } else if (write.existed != null) {
                responder.respond(origin, outcomeOf(write));
            } else {
                write.committed = true;
            }
        }

        @Override
        protected void reject(Problem problem, String detail) {
            responder.respond(origin, new Outcome.NotApplied(problem, detail));
        }

        /** The outcome of a write in a closed entry depends on the next leader. */
        @Override
        public void deposed() {
            if (write != null
                    && write.revision.index() <= leader.replica().log.last().index()) {
                leader.replica().orphans.add(write, leader.term().configuration);
            } else {
                super.deposed();
            }
        }
    }

    private final LeaderContext leader;
    private final Rules rules;
    private final OpenEntry openEntry;
    private final WriteResponder responder;
    private final WriteLimits limits;
    private final Deduplicator deduplicator;

    WriteEvaluator(LeaderContext leader, WriteLimits limits, WriteResponder responder) {
        this.leader = leader;
        this.rules = leader.worker().rules;
        this.openEntry = leader.openEntry();
        this.responder = responder;
        this.limits = limits;
        this.deduplicator = new Deduplicator(leader);
    }

    /** @param transaction null if all keys are in this partition */
    void write(Origin origin, WriteRequest request, long deadlineNanos, @Nullable Transaction transaction) {
        responder.register(origin, request, deadlineNanos);
        new Attempt(origin, request, deadlineNanos, transaction).run();
    }

    /** A payload of FUNCTION DUMP may replace the libraries. Only a gateway of release 0.6.0 can name the other records. */
    private boolean damagesInternalRecord(Command command) {
        InternalRecord kind = InternalRecord.of(command.key());
        boolean isFunctions = kind == InternalRecord.FUNCTIONS;
        return (isFunctions
                        || kind == InternalRecord.LEASES
                        || kind == InternalRecord.ELEMENTS
                        || kind == InternalRecord.INDEXES)
                && switch (command) {
                    case Command.Get _, Command.OpenSession _, Command.Clear _ -> false;
                    case Command.Delete _ -> !isFunctions;
                    case Command.Put put ->
                        !(isFunctions
                                && put.lifetime().equals(Lifetime.FOREVER)
                                && leader.worker()
                                        .commands
                                        .isIntactDump(put.value().bytes()));
                    case Command.Add _, Command.Retime _, Command.Replicate _ -> true;
                };
    }

    private boolean isBlocked(Claim claim) {
        return leader.locks().blocks(claim) && rules.enforces(Rule.WRITE_AWAITS_INTENTS);
    }

    /** Removes all keys, in an entry of its own. */
    private Next clear(Attempt attempt) {
        if (!limits.readOnly.isEmpty()) {
            return attempt.refuse(ReadOnlyDatabases.REJECTION);
        }
        Bytes functions = InternalRecord.FUNCTIONS.in(Database.SHARDED);
        boolean hasFunctions = leader.owns(functions)
                && attempt.view.read(Space.KEYS, functions).isPresent();
        if (attempt.view.hasMisses()) {
            return Next.LOAD;
        }
        if (isBlocked(Claim.toClear())) {
            return new Next.AwaitLocks(Claim.toClear());
        }
        openEntry.close();
        openEntry.add(hasFunctions ? new Change.Clear(KeyRanges.of(functions).complement()) : new Change.Clear());
        Next next =
                attempt.logged(PendingWrite.evaluated(attempt.origin, openEntry.revision(), false, Optional.empty()));
        openEntry.close();
        return next;
    }

    /** Accepts a write that is not a retry. */
    private Next accept(Attempt attempt) {
        WriteRequest request = attempt.request;
        if (!limits.readOnly.isEmpty()
                && limits.readOnly.refuses(request.commands().stream()
                        .filter(each -> !(each instanceof Command.Get))
                        .map(Command::key))) {
            return attempt.refuse(ReadOnlyDatabases.REJECTION);
        }
        if (attempt.lacksRemoteKeys()) {
            return Next.ACQUIRE;
        }
        if (attempt.transaction == null && !leader.locks().isEmpty() && isBlocked(Claim.of(request.commands()))) {
            return new Next.AwaitLocks(Claim.of(request.commands()));
        }
        if (!request.isRepeatable()
                && !request.isAtomic()
                && !openEntry.mayHavePages()
                && Evaluation.isBlind(request.command())
                && !InternalRecord.MARKER.is(request.key())
                && !leader.loads().isInFlight(Space.KEYS, request.key())) {
            return appendBlind(attempt);
        }
        Map<Bytes, Record> before = new TreeMap<>();
        for (Command command : request.commands()) {
            attempt.view.read(Space.KEYS, command.key()).ifPresent(record -> before.put(command.key(), record));
        }
        return attempt.view.hasMisses() ? Next.LOAD : apply(attempt, before);
    }

    /** Appends the write at once. Whether the key existed is looked up while the entry is being replicated. */
    private Next appendBlind(Attempt attempt) {
        Command command = attempt.request.command();
        Lookup before = openEntry.lookup(Space.KEYS, command.key());
        openEntry.makeRoomFor(List.of(command.key()), Optional.empty());
        long logTime = openEntry.logTimeMillis();
        PendingWrite write = new PendingWrite(attempt.origin, openEntry.revision());
        openEntry.add(openEntry.evaluation().changeOf(command, Optional.empty()));
        switch (before) {
            case Lookup.Found(Record record) -> write.existed = !record.expiredAt(logTime);
            case Lookup.Absent _ -> write.existed = false;
            case Lookup.NotInMemory _ ->
                leader.replica()
                        .storeReads
                        .load(
                                Space.KEYS,
                                command.key(),
                                record -> {
                                    write.existed = record.filter(found -> !found.expiredAt(logTime))
                                            .isPresent();
                                    respondIfCommitted(write, outcomeOf(write));
                                },
                                () -> loadFailed(write));
        }
        return attempt.logged(write);
    }

    /** Whether the key existed is then unknown: an unreadable record may have expired, and a dropped replica has no data. */
    private void loadFailed(PendingWrite write) {
        write.loadFailed();
        respondIfCommitted(write, leader.term().hasEnded() ? OrphanedWrites.UNKNOWN : outcomeOf(write));
    }

    private void respondIfCommitted(PendingWrite write, Outcome outcome) {
        if (write.committed) {
            responder.respond(write.origin, outcome);
        }
    }

    /** @param before the stored records of the write's keys, expired or not */
    private Next apply(Attempt attempt, Map<Bytes, Record> before) {
        WriteRequest request = attempt.request;
        RemoteKeys remote = attempt.view.remote();
        openEntry.makeRoomFor(
                request.commands().stream().map(Command::key).toList(),
                request.name().map(SystemKeys::of));
        long logTime = openEntry.logTimeMillis();
        Evaluation evaluation = openEntry.evaluation();
        return switch (AtomicEvaluation.of(
                request.commands(),
                key -> remote.evaluation(key, evaluation),
                key -> remote.has(key)
                        ? remote.unexpired(key)
                        : Optional.ofNullable(before.get(key)).filter(record -> !record.expiredAt(logTime)))) {
            case AtomicEvaluation.Rejected(Outcome outcome) -> {
                // The rejection reveals that expired keys are gone, so log time must pass their expiry.
                before.forEach((key, record) -> {
                    if (record.expiredAt(logTime) && !remote.has(key)) {
                        openEntry.advanceTimeTo(record.expiresMillis());
                    }
                });
                yield rejected(attempt, outcome);
            }
            case AtomicEvaluation.Accepted(List<Change> changes, List<ItemResult> items) -> {
                Optional<Outcome> refusal =
                        AtomicLimit.rejection(request, changes, items).or(() -> removesMarker(before, changes));
                yield refusal.isPresent() ? attempt.refuse(refusal.get()) : append(attempt, before, changes, items);
            }
        };
    }

    /** Without its marker, release 0.6.0 would flush a database with the sharded one. Only its gateways can name a marker. */
    private static Optional<Outcome> removesMarker(Map<Bytes, Record> before, List<Change> changes) {
        for (Change change : changes) {
            Bytes key = change.clientKey().orElse(Bytes.EMPTY);
            if (isMarker(key, before.get(key)) && !(change instanceof Change.Put put && isMarker(key, put.record()))) {
                return Optional.of(
                        new Outcome.NotApplied(Problem.BAD_REQUEST, "the write would damage the marker of a database"));
            }
        }
        return Optional.empty();
    }

    private static boolean isMarker(Bytes key, @Nullable Record record) {
        return record != null && record.expiresMillis() == Record.NEVER && InternalRecord.isMarker(key, record.value());
    }

    private Next append(Attempt attempt, Map<Bytes, Record> before, List<Change> changes, List<ItemResult> items) {
        RemoteKeys remote = attempt.view.remote();
        ItemResult first = items.getFirst();
        List<Revision> revisions = attempt.transaction == null
                ? List.of()
                : attempt.request.commands().stream()
                        .map(command -> remote.revision(command.key(), openEntry.revision()))
                        .toList();
        PendingWrite write = attempt.request.isAtomic()
                ? PendingWrite.evaluated(
                        attempt.origin,
                        openEntry.revision(),
                        false,
                        Optional.of(ItemResultsV1.encode(items, revisions)))
                : PendingWrite.evaluated(attempt.origin, openEntry.revision(), first.existed(), first.result());
        for (Change change : changes.isEmpty() ? List.of(new Change.Time()) : changes) {
            if (!remote.take(change)) {
                openEntry.add(change);
            }
            change.clientKey().map(before::get).ifPresent(replaced -> dropPages(replaced, changes, remote));
            if (!rules.enforces(Rule.ONE_ENTRY_PER_WRITE)) {
                openEntry.close();
            }
        }
        if (attempt.transaction != null) {
            attempt.transaction.decide();
        }
        attempt.request.name().ifPresent(writeId -> deduplicator.recordOutcome(attempt, writeId, write));
        return attempt.logged(write);
    }

    /** A change of the TTL keeps the pages, and so does the move of a chunked string from its staging key. */
    private void dropPages(Record replaced, List<Change> changes, RemoteKeys remote) {
        Bytes id = StoredCollection.idOf(replaced.value());
        boolean isKept = id.isEmpty()
                || changes.stream()
                        .anyMatch(change -> change instanceof Change.Put put
                                && id.equals(StoredCollection.idOf(put.record().value())));
        boolean drops = isKept ? !rules.enforces(Rule.NEW_TTL_KEEPS_PAGES) : rules.enforces(Rule.OVERWRITE_DROPS_PAGES);
        if (drops && !remote.takePage(id, Bytes.EMPTY)) {
            openEntry.dropPages(id);
        }
    }

    private Next rejected(Attempt attempt, Outcome outcome) {
        Optional<WriteName> writeId = attempt.request.name();
        if (writeId.isEmpty()) {
            return attempt.confirm(outcome);
        }
        openEntry.makeRoomFor(List.of(attempt.request.key()), writeId.map(SystemKeys::of));
        PendingWrite write = PendingWrite.rejected(attempt.origin, openEntry.revision(), outcome);
        deduplicator.recordOutcome(attempt, writeId.get(), write);
        return attempt.logged(write);
    }

    private Outcome outcomeOf(PendingWrite write) {
        LeaderTerm term = leader.term();
        return write.outcome(
                term.acknowledgements(write.revision.index()),
                term.configuration.members().size(),
                term.configuration.writeQuorum());
    }
}
