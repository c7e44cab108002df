package io.quorate.core.worker;

import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.replica.state.Responder;
import io.quorate.core.replica.table.EntrySizes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A client's request that this worker took and has not answered yet. */
final class GatewayRequest {
    /** Where a request is. */
    sealed interface Location {
        /** The request waits here and is in no log. */
        record Waiting(long retryAtNanos) implements Location {}

        /** The leader on this worker has the request. */
        record Local() implements Location {}

        /** The leader of that term, on another worker, has the request. */
        record Forwarded(String worker, long term) implements Location {}
    }

    private static final long NANOS_PER_MICRO = 1_000;

    final long requestId;
    final ClientRequest request;
    final long receivedNanos;
    final long deadlineNanos;
    final long bytes;

    /** The authenticated user who sent the request; empty for an anonymous client. */
    String user = "";
    /** When to stop waiting for the answer of a deposed leader. */
    long abandonAtNanos = Long.MAX_VALUE;

    /** When the request was handed to the leader that has it. */
    long forwardedNanos;

    /** Whether a leader that was lost may have logged the write. */
    boolean mayBeInLog;

    /** Whether the read went to a neighbour first, whose answer may come at any time. */
    boolean sentToNeighbour;

    private int partition = -1;
    private boolean isChecked;

    Location location = new Location.Waiting(0);

    /** The request's place in the order of deadlines, once it has one. */
    Deadlines.@Nullable Slot deadline;

    GatewayRequest(long requestId, ClientRequest request, long receivedNanos, long deadlineNanos) {
        this.requestId = requestId;
        this.request = request;
        this.receivedNanos = receivedNanos;
        this.deadlineNanos = deadlineNanos;
        this.bytes = request instanceof ClientRequest.Write(WriteRequest write) ? EntrySizes.of(write.commands()) : 0;
    }

    /** The partition of its keys. Computed only once, because hashing takes a while. */
    int partition(Partitioning partitioning) {
        if (partition < 0) {
            partition = request.partition(partitioning);
        }
        return partition;
    }

    /** Whether all its keys are in one partition. Checked only once, because that takes a while for many keys. */
    boolean isOfOnePartition(Partitioning partitioning) {
        isChecked = isChecked || request.isSinglePartition(partitioning);
        return isChecked;
    }

    /**
     * A leader's answer, with its explanation converted to this worker's clock. Time that was not spent at the leader
     * was spent on the network, half of it on the way there.
     */
    ClientReply withLocalTimings(ClientReply answer, Now now, String here) {
        if (!(answer instanceof ClientReply.Written(Outcome.Applied applied))) {
            return answer;
        }
        return applied.explanation()
                .<ClientReply>map(explanation -> {
                    long roundTrip = (now.monotonicNanos() - forwardedNanos) / NANOS_PER_MICRO;
                    long onNetwork = Math.max(0, roundTrip - explanation.explainedMicros());
                    long queued = (forwardedNanos - receivedNanos) / NANOS_PER_MICRO;
                    return new ClientReply.Written(applied.with(explanation.takenBy(here, queued + onNetwork / 2)));
                })
                .orElse(answer);
    }

    boolean isWatch() {
        return request instanceof ClientRequest.Watch;
    }

    boolean isWrite() {
        return request instanceof ClientRequest.Write;
    }

    /**
     * The request as the leader on another worker gets it, with the time that is left. That leader answers every read
     * as a linearizable one.
     */
    ForwardedRequest forwarded(int partition, long millis, long mapVersion) {
        ClientRequest toSend = request instanceof ClientRequest.Read(ReadRequest read)
                ? new ClientRequest.Read(ReadRequest.linearizable(read.key()))
                : request;
        return new ForwardedRequest(requestId, partition, millis, mapVersion, toSend);
    }

    /**
     * The answer to a read; a refusal if the leader has not reached the revision that the client asked for, which then
     * belongs to another partition.
     */
    ClientReply checked(ReadOutcome outcome) {
        Revision minimum = request instanceof ClientRequest.Read(ReadRequest read) ? read.minRevision() : Revision.NONE;
        Optional<Revision> applied =
                outcome.answeredBy().map(ReadOutcome.Served::applied).filter(at -> at.compareTo(minimum) < 0);
        return new ClientReply.Read(applied.<ReadOutcome>map(at -> new ReadOutcome.NotServed(
                        Problem.BAD_REQUEST,
                        "the partition of this key has no revision %s yet, it is at %s: ".formatted(minimum, at)
                                + "take minRevision from an answer for a key of the same partition"))
                .orElse(outcome));
    }

    /** Whether the answer leaves open what became of the write, so that the next leader may know more. */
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
     * What is known once a leader has answered. If the session has ended, it cannot tell what an earlier leader did.
     */
    Outcome finalOutcome(Outcome answer) {
        boolean ended = mayBeInLog
                && answer instanceof Outcome.NotApplied(Problem problem, String _)
                && problem == Problem.SESSION_ENDED;
        return ended
                ? new Outcome.Unknown(
                        "an earlier leader was given the write, and its session has ended since: "
                                + "it may have been applied, and is not done again",
                        true)
                : answer;
    }

    /** The answer once the deadline has passed. */
    ClientReply expired() {
        if (location instanceof Location.Waiting && !mayBeInLog) {
            String cause = partition < 0
                    ? "this worker has not received a map of the partitions from a controller"
                    : "no leader of partition " + partition + " could be reached in time";
            return request.rejected(Problem.NO_LEADER, cause + Responder.SEE_STATUS);
        }
        return isWrite()
                ? new ClientReply.Written(new Outcome.Unknown("the write quorum did not confirm the write in time"))
                : request.rejected(Problem.DEADLINE, "the leader did not answer in time");
    }
}
