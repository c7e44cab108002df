package io.quorate.core.worker.gateway;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Space;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.KeyTable;
import io.quorate.core.replica.table.Lookup;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Serves local and bounded-staleness reads from this worker's replicas, in any role. */
public final class LocalReads {
    private final WorkerContext context;
    private final Replicas replicas;
    private final Gateway gateway;

    /** A replica with the position, log time and staleness of its state when the read arrived. */
    private record ReadView(ReplicaRoles roles, LogPosition applied, long logTimeMillis, OptionalLong stalenessNanos) {}

    public LocalReads(WorkerContext context, Replicas replicas, Gateway gateway) {
        this.context = context;
        this.replicas = replicas;
        this.gateway = gateway;
    }

    /** Serves the read locally, or routes it elsewhere if the replica may be too stale. */
    public void read(long requestId, ClientRequest.Read read, long deadlineNanos) {
        ReadRequest request = read.request();
        if (request.consistency() == Consistency.LINEARIZABLE) {
            gateway.submit(requestId, "", read, deadlineNanos);
            return;
        }
        boolean isBound = request.consistency() == Consistency.BOUNDED
                || !request.minRevision().equals(Revision.NONE);
        read(
                request,
                isBound,
                outcome -> respond(requestId, outcome),
                () -> readRemotely(requestId, request, deadlineNanos));
    }

    /**
     * Serves the read locally if possible, and otherwise runs the fallback.
     *
     * @param isBound whether the result must reflect all transactions that have committed at the replica's position
     */
    void read(ReadRequest request, boolean isBound, Consumer<ReadOutcome> response, Runnable fallback) {
        gateway.partitionOf(request.key())
                .flatMap(replicas::find)
                .filter(this::isReadable)
                .filter(roles -> !isBound
                        || !context.rules.enforces(Rule.READ_AWAITS_INTENTS)
                        || !roles.replica.transactions().mayHide(request.key()))
                .map(roles -> view(roles, request.key()))
                .filter(view -> Freshness.satisfies(request, view.applied().revision(), view.stalenessNanos()))
                .ifPresentOrElse(view -> lookUp(request, view, response, fallback), fallback);
    }

    /** The leader's replies do not show whether a relaxed write has been acknowledged, so they bound no staleness. */
    private ReadView view(ReplicaRoles roles, Bytes key) {
        KeyTable table = roles.replica.table;
        return new ReadView(
                roles,
                table.applied(),
                table.logTimeMillis(),
                context.redis().config().isRelaxed(Database.of(key))
                        ? OptionalLong.empty()
                        : gateway.freshness.stalenessNanos(roles.partition, table.applied()));
    }

    private void lookUp(ReadRequest request, ReadView view, Consumer<ReadOutcome> response, Runnable fallback) {
        Replica replica = view.roles().replica;
        switch (replica.table.lookup(Space.KEYS, request.key())) {
            case Lookup.Found found -> response.accept(outcome(request, view, Optional.of(found.record())));
            case Lookup.Absent _ -> response.accept(outcome(request, view, Optional.empty()));
            case Lookup.NotInMemory _ -> {
                if (replica.storeReads.loadsInFlight() >= context.settings.maxWaiting()) {
                    response.accept(new ReadOutcome.NotServed(
                            Problem.OVERLOADED,
                            "too many reads of partition " + replica.partition + " are waiting for the store"));
                } else {
                    replica.storeReads.load(
                            Space.KEYS,
                            request.key(),
                            record -> response.accept(outcome(request, view, record)),
                            fallback);
                }
            }
        }
    }

    private void readRemotely(long requestId, ReadRequest request, long deadlineNanos) {
        Optional<String> nearbyReplica = gateway.partitionOf(request.key())
                .flatMap(context.map()::route)
                .flatMap(route -> RegionalReads.nearbyReplica(request, route, context.map(), context.self.worker()));
        if (nearbyReplica.isPresent()) {
            gateway.submitToNearbyReplica(requestId, request, deadlineNanos, nearbyReplica.get());
        } else if (request.consistency() == Consistency.LOCAL
                && request.minRevision().equals(Revision.NONE)) {
            respond(
                    requestId,
                    new ReadOutcome.NotServed(Problem.MISDIRECTED, "no replica here; " + replicasOf(request.key())));
        } else {
            gateway.submit(requestId, "", new ClientRequest.Read(request), deadlineNanos);
        }
    }

    /**
     * Whether the replica has a usable state that is being kept up to date. This excludes learners, former members,
     * replicas behind the established term, and empty or corrupted ones. During a snapshot installation the store is
     * ahead of the memtables.
     */
    private boolean isReadable(ReplicaRoles roles) {
        Replica replica = roles.replica;
        boolean current = context.map()
                .route(replica.partition)
                .filter(route -> route.configuration().contains(context.self))
                .filter(route -> route.establishedTerm() <= replica.term())
                .isPresent();
        return current
                && !replica.isInstalling()
                && !replica.isCorrupted()
                && replica.table.applied().index() > 0;
    }

    private String replicasOf(Bytes key) {
        return gateway.partitionOf(key)
                .flatMap(partition -> context.map().route(partition))
                .map(route -> route.configuration().members().stream()
                        .map(Member::worker)
                        .map(worker -> {
                            var address = context.map().workers().get(worker);
                            return address == null ? worker : worker + " at " + address.http();
                        })
                        .collect(Collectors.joining(", ", "the replicas are ", "")))
                .orElse("the partition map has not been received yet");
    }

    /** Builds the outcome as of the view's position, however long the load took. */
    private ReadOutcome outcome(ReadRequest request, ReadView view, Optional<Record> found) {
        var served = new ReadOutcome.Served(
                context.self.worker(),
                roleName(view.roles()),
                request.consistency(),
                view.applied().revision(),
                Freshness.millis(view.stalenessNanos()));
        Replica replica = view.roles().replica;
        ClockOffset offset = view.roles().leader().isPresent() ? replica.clock.offset() : replica.table.clockOffset();
        return found.filter(record -> !record.expiredAt(view.logTimeMillis()))
                .<ReadOutcome>map(
                        record -> new ReadOutcome.Found(offset.toWallTime(StoredCollection.summarize(record)), served))
                .orElseGet(() -> new ReadOutcome.Missing(served));
    }

    private void respond(long requestId, ReadOutcome outcome) {
        context.emit(new Effect.Respond(requestId, new ClientReply.Read(outcome)));
    }

    private String roleName(ReplicaRoles replica) {
        boolean learner = context.map()
                .route(replica.partition)
                .map(PartitionRoute::learners)
                .filter(learners -> learners.contains(context.self))
                .isPresent();
        boolean follows = replica.role() == PartitionReport.Role.FOLLOWER;
        return learner && follows ? "learner" : replica.role().name().toLowerCase(Locale.ROOT);
    }
}
