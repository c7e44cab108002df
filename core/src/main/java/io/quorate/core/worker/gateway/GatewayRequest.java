package io.quorate.core.worker.gateway;

import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.core.activity.SlowRequests;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.replica.lock.LongLocks;
import io.quorate.core.replica.response.Responder;
import io.quorate.core.replica.table.EntrySizes;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An in-flight client request at the gateway. */
final class GatewayRequest {
    sealed interface Location {
        /** The request waits here and is in no log. */
        record Waiting(long retryAtNanos) implements Location {}

        /** The leader on this worker has the request. */
        record Local() implements Location {}

        /** The leader of that term, on another worker, has the request. */
        record Forwarded(String worker, long term) implements Location {}
    }

    private static final Location NEW = new Location.Waiting(0);
    private static final long NANOS_PER_MICRO = 1_000;

    final long requestId;

    /** Changes only when commands are {@linkplain #withdraw withdrawn} or {@linkplain #shorten left out}. */
    ClientRequest request;

    final long receivedNanos;
    final long bytes;
    private final long timeoutNanos;
    long deadlineNanos;

    /** The authenticated user who sent the request; empty for an anonymous client. */
    String user = "";
    /** When to stop waiting for a deposed leader's reply. */
    long abandonAtNanos = Long.MAX_VALUE;

    /** When the request was last forwarded. */
    long forwardedNanos;

    long resendAtNanos;

    /** Whether a leader has returned the request because a long one was in its way. */
    boolean wasRefused;

    /** Whether a leader that was lost may have logged the write. */
    boolean mayBeInLog;

    /** The attempts of an HTTP write that may be in a log, or may still reach a leader. */
    int openAttempts;

    /** Whether all its clients have left. */
    boolean isWithdrawn;

    /** Whether the read first went to a replica in this region, whose reply may still arrive. */
    boolean sentToNearbyReplica;

    /** The retry session of a Redis request that writes. */
    Optional<RedisBatch.Attempt> session = Optional.empty();

    /** Whether a leader has reported that it lacks a script of the request. */
    boolean sendsScripts;

    /** Why a leader last rejected the Redis request, which is retried until its deadline. */
    Optional<RedisOutcome> lastRejection = Optional.empty();

    /** Receives the reply in place of the client. */
    @Nullable Consumer<ClientReply> callback;

    private int partition = -1;
    private boolean spansPartitions;

    Location location = NEW;

    /** When the request reached its location, and the time that it spent in earlier ones. */
    private long movedNanos;

    private long waitedNanos;
    private long retriedNanos;

    Deadlines.@Nullable Handle deadline;

    GatewayRequest(long requestId, ClientRequest request, long receivedNanos, long deadlineNanos) {
        this.requestId = requestId;
        this.request = request;
        this.receivedNanos = receivedNanos;
        this.movedNanos = receivedNanos;
        this.timeoutNanos = deadlineNanos - receivedNanos;
        this.bytes = switch (request) {
            case ClientRequest.Write(WriteRequest write) -> EntrySizes.of(write.commands());
            case ClientRequest.Redis(RedisBatch batch) -> batch.bytes();
            default -> 0;
        };
        this.deadlineNanos = deadlineNanos + (request instanceof ClientRequest.Redis ? transferNanos() : 0);
    }

    /** The time that a slow link needs for the request; 0 unless it is large. */
    long transferNanos() {
        return LongLocks.transferNanos(bytes);
    }

    /** Restarts the timeout. Retries must still end well before the request's retry records expire. */
    void extendDeadline(long nowNanos, long recordTtlMillis) {
        long latestNanos = receivedNanos + recordTtlMillis / 2 * Now.NANOS_PER_MILLI;
        deadlineNanos = Math.max(deadlineNanos, Math.min(latestNanos, nowNanos + timeoutNanos + 2 * transferNanos()));
    }

    void moveTo(Location next, long nowNanos) {
        if (location instanceof Location.Waiting) {
            waitedNanos += nowNanos - movedNanos;
        } else {
            retriedNanos += nowNanos - movedNanos;
        }
        location = next;
        movedNanos = nowNanos;
    }

    /** Returns where the time went, for a request that ends now. */
    SlowRequests.Timing timing(String self, long nowNanos) {
        long lastNanos = nowNanos - movedNanos;
        return switch (location) {
            case Location.Waiting _ -> new SlowRequests.Timing(waitedNanos + lastNanos, retriedNanos, 0, "");
            case Location.Local _ -> new SlowRequests.Timing(waitedNanos, retriedNanos, lastNanos, self);
            case Location.Forwarded(String leader, long _) ->
                new SlowRequests.Timing(waitedNanos, retriedNanos, lastNanos, leader);
        };
    }

    /** Cached, because hashing is expensive. */
    int partition(Partitioning partitioning) {
        if (partition < 0) {
            partition = request.partition(partitioning);
            spansPartitions = !request.isSinglePartition(partitioning);
        }
        return partition;
    }

    /** Converts the timings in a leader's reply to this worker's clock, assuming symmetric network latency. */
    ClientReply withLocalTimings(ClientReply response, Now now, String localWorker) {
        if (!(response instanceof ClientReply.Written(Outcome.Applied applied))) {
            return response;
        }
        return applied.explanation()
                .<ClientReply>map(explanation -> {
                    long roundTrip = (now.monotonicNanos() - forwardedNanos) / NANOS_PER_MICRO;
                    long onNetwork = Math.max(0, roundTrip - explanation.explainedMicros());
                    long queued = (forwardedNanos - receivedNanos) / NANOS_PER_MICRO;
                    return new ClientReply.Written(
                            applied.with(explanation.takenBy(localWorker, queued + onNetwork / 2)));
                })
                .orElse(response);
    }

    /** Whether the request only waits, only changes what its client waits for, or is a step of a transaction. */
    boolean isLightweight() {
        return request instanceof ClientRequest.Watch
                || request instanceof ClientRequest.Feed
                || request instanceof ClientRequest.Step
                || (request instanceof ClientRequest.Redis(RedisBatch batch)
                        && batch.waiting()
                                .filter(wait -> wait.step() != RedisBatch.Wait.Step.ATTEMPT)
                                .isPresent());
    }

    /** Whether the request is sent again if its reply is overdue. */
    boolean isResent() {
        return request instanceof ClientRequest.Redis || request instanceof ClientRequest.Step;
    }

    boolean isWrite() {
        return request instanceof ClientRequest.Write
                || (request instanceof ClientRequest.Redis(RedisBatch batch) && batch.writes());
    }

    /**
     * Leaves only the first atomic command in a batch whose leader is busy with it or has refused it; returns whether there
     * were others. That leader does not run them, but an earlier attempt might.
     */
    boolean shorten() {
        if (mayBeInLog
                || !(request instanceof ClientRequest.Redis(RedisBatch batch))
                || batch.atomicCommands().size() == 1) {
            return false;
        }
        request = new ClientRequest.Redis(
                batch.with(List.of(batch.atomicCommands().getFirst())));
        return true;
    }

    /** Withdraws the commands of the clients that have left; returns whether all have. */
    boolean withdraw(Withdrawals clients) {
        if (request instanceof ClientRequest.Redis(RedisBatch batch)) {
            BitSet withdrawn = new BitSet();
            for (int command = 0; command < batch.atomicCommands().size(); command++) {
                withdrawn.set(command, clients.withdraws(requestId, command));
            }
            if (!withdrawn.isEmpty()) {
                request = new ClientRequest.Redis(batch.without(withdrawn));
                isWithdrawn = withdrawn.cardinality() == batch.atomicCommands().size();
            }
        } else {
            isWithdrawn = isWrite() && clients.withdraws(requestId, 0);
        }
        return isWithdrawn;
    }

    /** Returns the current attempt for a leader. Scripts are sent to another worker only once it has asked for them. */
    ClientRequest attempt(boolean isLocal) {
        if (spansPartitions && request instanceof ClientRequest.Write(WriteRequest write)) {
            return new ClientRequest.Transact(write);
        }
        return request instanceof ClientRequest.Redis(RedisBatch batch)
                        && (session.isPresent() || !batch.scripts().isEmpty())
                ? new ClientRequest.Redis(
                        batch.sentAs(session.map(first -> mayBeInLog ? first.retry() : first), isLocal || sendsScripts))
                : request;
    }

    /** Returns the request to forward, with its remaining timeout. The leader serves every read as linearizable. */
    ForwardedRequest forwarded(int partition, long millis, long mapVersion) {
        ClientRequest toSend = request instanceof ClientRequest.Read(ReadRequest read)
                ? new ClientRequest.Read(ReadRequest.linearizable(read.key()))
                : attempt(false);
        return new ForwardedRequest(requestId, partition, millis, mapVersion, toSend);
    }

    /**
     * Returns the response to a read. A minimum revision that the leader has not reached belongs to another partition,
     * and is rejected.
     */
    ClientReply checked(ReadOutcome outcome) {
        Revision minimum = request instanceof ClientRequest.Read(ReadRequest read) ? read.minRevision() : Revision.NONE;
        Optional<Revision> applied =
                outcome.answeredBy().map(ReadOutcome.Served::applied).filter(at -> at.compareTo(minimum) < 0);
        return new ClientReply.Read(applied.<ReadOutcome>map(at -> new ReadOutcome.NotServed(
                        Problem.BAD_REQUEST,
                        "the partition of this key has not reached revision %s; it is at %s: ".formatted(minimum, at)
                                + "take minRevision from a response for a key in the same partition"))
                .orElse(outcome));
    }

    /** Whether the write's outcome is still unresolved after this reply, so that the next leader should be tried. */
    boolean isUnresolvedBy(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Unknown unknown -> !unknown.forgotten();
            case Outcome.NotApplied(Problem problem, String _) ->
                mayBeInLog
                        && problem != Problem.IDEMPOTENCY_REUSED
                        && problem != Problem.NOT_AN_INTEGER
                        && problem != Problem.SESSION_ENDED;
            case Outcome.Applied _, Outcome.ConditionFailed _ -> false;
        };
    }

    /**
     * Returns the outcome for the client. Once a session has ended, the leader cannot tell whether an earlier attempt
     * was applied.
     */
    Outcome finalOutcome(Outcome response) {
        boolean ended = mayBeInLog
                && response instanceof Outcome.NotApplied(Problem problem, String _)
                && problem == Problem.SESSION_ENDED;
        return ended
                ? new Outcome.Unknown(
                        "the write was forwarded to an earlier leader and its session has since ended:"
                                + " it may have been applied, and is not applied again",
                        true)
                : response;
    }

    /** Returns the response for a request that timed out or was withdrawn. */
    ClientReply expired() {
        if (location instanceof Location.Waiting && !mayBeInLog) {
            if (lastRejection.isPresent()) {
                return new ClientReply.Executed(lastRejection.get());
            }
            if (wasRefused) {
                return request.rejected(
                        Problem.OVERLOADED,
                        "a long Redis request kept a key in partition " + partition + " locked until the deadline");
            }
            String cause = partition < 0
                    ? "this worker has not received the partition map from a controller"
                    : "no leader of partition " + partition + " could be reached in time";
            return request.rejected(Problem.NO_LEADER, cause + Responder.SEE_STATUS);
        }
        if (session.isPresent()) {
            return new ClientReply.Executed(new RedisOutcome.Unknown());
        }
        return isWrite()
                ? new ClientReply.Written(new Outcome.Unknown("the write quorum did not confirm the write in time"))
                : request.rejected(Problem.DEADLINE, "the leader did not respond in time");
    }
}
