package io.quorate.core.worker;

import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientAnswer;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.replica.state.Answers;
import io.quorate.core.replica.table.EntrySizes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A client's request that this worker took and has not answered yet. */
final class GatewayRequest {
    /** Where a request is. */
    sealed interface Whereabouts {
        /** The request waits here and is in no log. */
        record Waiting(long retryAtNanos) implements Whereabouts {}

        /** The leader on this worker has the request. */
        record Local() implements Whereabouts {}

        /** The leader of that term, on another worker, has the request. */
        record Forwarded(String worker, long term) implements Whereabouts {}
    }

    private static final long NANOS_PER_MICRO = 1_000;

    final long ticket;
    final ClientRequest request;
    final long takenNanos;
    final long deadlineNanos;
    final long bytes;

    /** The authenticated user who sent the request; empty for an anonymous client. */
    String user = "";
    /** When to stop waiting for the answer of a deposed leader. */
    long giveUpAtNanos = Long.MAX_VALUE;

    /** When the request was handed to the leader that has it. */
    long handedNanos;

    /** Whether a leader that was lost may have logged the write. */
    boolean mayBeInLog;

    /** Whether the read went to a neighbour first, whose answer may come at any time. */
    boolean askedNeighbour;

    private int partition = -1;
    private boolean isChecked;

    Whereabouts whereabouts = new Whereabouts.Waiting(0);

    /** The request's place in the order of deadlines, once it has one. */
    Deadlines.@Nullable Place deadline;

    GatewayRequest(long ticket, ClientRequest request, long takenNanos, long deadlineNanos) {
        this.ticket = ticket;
        this.request = request;
        this.takenNanos = takenNanos;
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
        isChecked = isChecked || request.isOfOnePartition(partitioning);
        return isChecked;
    }

    /**
     * A leader's answer, with its explanation converted to this worker's clock. Time that was not spent at the leader
     * was spent on the network, half of it on the way there.
     */
    ClientAnswer seenFromHere(ClientAnswer answer, Now now, String here) {
        if (!(answer instanceof ClientAnswer.Written(Outcome.Applied applied))) {
            return answer;
        }
        return applied.explanation()
                .<ClientAnswer>map(how -> {
                    long away = (now.monotonicNanos() - handedNanos) / NANOS_PER_MICRO;
                    long underWay = Math.max(0, away - how.explainedMicros());
                    long handed = (handedNanos - takenNanos) / NANOS_PER_MICRO;
                    return new ClientAnswer.Written(applied.with(how.takenBy(here, handed + underWay / 2)));
                })
                .orElse(answer);
    }

    boolean isPatient() {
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
        ClientRequest asked = request instanceof ClientRequest.Read(ReadRequest read)
                ? new ClientRequest.Read(ReadRequest.linearizable(read.key()))
                : request;
        return new ForwardedRequest(ticket, partition, millis, mapVersion, asked);
    }

    /**
     * The answer to a read; a refusal if the leader has not reached the revision that the client asked for, which then
     * belongs to another partition.
     */
    ClientAnswer checked(ReadOutcome outcome) {
        Revision least = request instanceof ClientRequest.Read(ReadRequest read) ? read.minRevision() : Revision.NONE;
        Optional<Revision> applied =
                outcome.answeredBy().map(ReadOutcome.Served::applied).filter(at -> at.compareTo(least) < 0);
        return new ClientAnswer.Read(applied.<ReadOutcome>map(at -> new ReadOutcome.NotServed(
                        Problem.BAD_REQUEST,
                        "the partition of this key has no revision %s yet, it is at %s: ".formatted(least, at)
                                + "take minRevision from an answer for a key of the same partition"))
                .orElse(outcome));
    }

    /** Whether the answer leaves open what became of the write, so that the next leader may know more. */
    boolean isLeftOpenBy(Outcome outcome) {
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
    Outcome known(Outcome answer) {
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
    ClientAnswer expired() {
        if (whereabouts instanceof Whereabouts.Waiting && !mayBeInLog) {
            String cause = partition < 0
                    ? "this worker has not received a map of the partitions from a controller"
                    : "no leader of partition " + partition + " could be reached in time";
            return request.refused(Problem.NO_LEADER, cause + Answers.SEE_STATUS);
        }
        return isWrite()
                ? new ClientAnswer.Written(new Outcome.Unknown("the write quorum did not confirm the write in time"))
                : request.refused(Problem.DEADLINE, "the leader did not answer in time");
    }
}
