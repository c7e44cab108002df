package io.quorate.core.replica.lead.pipeline;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.WriteRequest;
import io.quorate.core.redis.SpaceUse;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.limit.LimitedDatabase;
import io.quorate.core.replica.limit.SizeLimits;
import io.quorate.core.replica.quorum.Quorum;
import io.quorate.core.replica.resource.Backpressure;
import io.quorate.core.replica.resource.DiskSpace;
import io.quorate.core.replica.response.Responder;
import io.quorate.core.replica.state.Replica;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Admission control for writes: rejects those that cannot commit in time, and applies backpressure. */
public final class WriteLimits {
    public final SizeLimits sizes;
    public final ReadOnlyDatabases readOnly;
    public final Backpressure pressure;
    private final Replica replica;
    private final WorkerContext context;
    private final Quorum quorum;

    public WriteLimits(LeaderContext leader, Quorum quorum, Backpressure pressure, SizeLimits sizes) {
        this.sizes = sizes;
        this.readOnly = new ReadOnlyDatabases(leader);
        this.replica = leader.replica();
        this.context = leader.worker();
        this.pressure = pressure;
        this.quorum = quorum;
    }

    /** Returns the rejection, or empty if the write is admitted. */
    public Optional<Outcome> rejection(WriteRequest request, long deadlineNanos) {
        if (pressure.diskSpace() != DiskSpace.SUFFICIENT && !addsNoData(request, true)) {
            return Optional.of(diskFull());
        }
        Optional<Outcome.NotApplied> busy =
                backpressure(deadlineNanos, pressure.memoryIsLow() && !addsNoData(request, false));
        if (busy.isEmpty() && !sizes.isEmpty()) {
            busy = sizeRejection(growingKeys(request));
        }
        return busy.isPresent() ? Optional.of(busy.get()) : quorum.responder.rejection(request);
    }

    /** The keys in which a write may store more than they have. */
    public static Stream<Bytes> growingKeys(WriteRequest request) {
        return WriteRequest.isOfWholePartition(request.command())
                ? Stream.empty()
                : request.commands().stream()
                        .filter(command -> !(command instanceof Command.Delete
                                || command instanceof Command.Retime
                                || command instanceof Command.Get))
                        .map(Command::key);
    }

    /** Returns the wait of a write to these keys for a count that may spare it a {@link #sizeRejection}. */
    public Optional<Next> recount(PipelineRequest write, Stream<Bytes> keys) {
        return keys.flatMap(key -> sizes.of(key).stream())
                .distinct()
                .filter(database -> awaitsCount(write, database))
                .findFirst()
                .map(database -> new Next.AwaitTurn(database::await));
    }

    public static boolean awaitsCount(PipelineRequest write, LimitedDatabase database) {
        return (database.refuses(SpaceUse.ADDS) ? database.mayHaveRoom() : database.isBehind(SpaceUse.ADDS))
                && write.mayAwaitCount();
    }

    /** Returns the rejection of a write that adds to these keys, and cannot wait for an eviction. */
    public Optional<Outcome.NotApplied> sizeRejection(Stream<Bytes> keys) {
        List<LimitedDatabase> databases =
                keys.flatMap(key -> sizes.of(key).stream()).toList();
        if (databases.stream().anyMatch(each -> each.refuses(SpaceUse.ADDS))) {
            return notApplied(
                    Problem.DISK_FULL, "the Redis database is at its size limit: see 'quorate database list'");
        }
        return databases.stream().anyMatch(each -> each.isBehind(SpaceUse.ADDS))
                ? notApplied(Problem.OVERLOADED, "the Redis database is making room below its size limit")
                : Optional.empty();
    }

    public Outcome.NotApplied diskFull() {
        return new Outcome.NotApplied(
                Problem.DISK_FULL,
                "the disk of worker %s is nearly full: free space, or delete keys".formatted(context.self.worker()));
    }

    /** Returns the rejection if the write cannot commit now, but may later. */
    public Optional<Outcome.NotApplied> backpressure(long deadlineNanos, boolean addsData) {
        if (context.nanos() >= deadlineNanos) {
            return notApplied(Problem.NO_QUORUM, "the deadline passed before the leader could process the write");
        }
        if (quorum.stall.isStalled()) {
            return notApplied(
                    Problem.NO_QUORUM,
                    "fewer than %d of %d replicas of partition %d can be reached%s"
                            .formatted(
                                    quorum.term.configuration.writeQuorum(),
                                    quorum.term.configuration.members().size(),
                                    replica.partition,
                                    Responder.SEE_STATUS));
        }
        if (pressure.memoryIsLow() && addsData) {
            return notApplied(
                    Problem.OVERLOADED,
                    "worker %s is short of memory until it has flushed to its store".formatted(context.self.worker()));
        }
        boolean full = pressure.logIsFull()
                || replica.storeReads.loadsInFlight() >= context.settings.maxWaiting()
                || replica.uncommittedBytes() > context.settings.maxUncommittedBytes();
        return full
                ? notApplied(Problem.OVERLOADED, "too many writes are queued in partition " + replica.partition)
                : Optional.empty();
    }

    /**
     * An idempotent write that reads does add data, because its results are recorded. A new TTL takes no further room on
     * disk, but brings the value into memory.
     */
    private static boolean addsNoData(WriteRequest request, boolean onDisk) {
        return WriteRequest.isOfWholePartition(request.command())
                || request.commands().stream()
                        .allMatch(command -> command instanceof Command.Delete
                                || (command instanceof Command.Retime && onDisk)
                                || (command instanceof Command.Get
                                        && request.name().isEmpty()));
    }

    private static Optional<Outcome.NotApplied> notApplied(Problem problem, String detail) {
        return Optional.of(new Outcome.NotApplied(problem, detail));
    }
}
