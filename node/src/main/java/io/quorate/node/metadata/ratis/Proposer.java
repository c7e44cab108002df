package io.quorate.node.metadata.ratis;

import io.quorate.api.Bytes;
import io.quorate.core.controller.MetadataLog.ProposalOutcome;
import io.quorate.core.controller.MetadataLog.ProposalOutcome.Committed;
import io.quorate.core.controller.MetadataLog.ProposalOutcome.Rejected;
import io.quorate.core.controller.MetadataLog.ProposalOutcome.Unknown;
import io.quorate.core.controller.MetadataLog.RejectReason;
import io.quorate.node.metadata.MetadataLogLimits;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * Submits proposals to Ratis and reports their outcomes.
 *
 * <p>Submission has its own thread because it blocks on the server's lock, which may be held during disk I/O. A Ratis
 * failure does not reveal whether the command was appended, so each proposal tracks that itself.
 */
final class Proposer {
    private final PendingProposals pending;
    private final Function<PendingProposal, CompletableFuture<RaftClientReply>> submission;
    private final ListenerThread listenerThread;
    private final Supplier<Optional<String>> activeController;
    private final ExecutorService executor;

    Proposer(
            String controllerId,
            PendingProposals pending,
            Function<PendingProposal, CompletableFuture<RaftClientReply>> submission,
            ListenerThread listenerThread,
            Supplier<Optional<String>> activeController) {
        this.pending = pending;
        this.submission = submission;
        this.listenerThread = listenerThread;
        this.activeController = activeController;
        this.executor = Executors.newSingleThreadExecutor(Thread.ofPlatform()
                .daemon()
                .name("metadata-propose-" + controllerId)
                .factory());
    }

    void propose(Bytes command, Consumer<ProposalOutcome> callback) {
        Optional<PendingProposal> admitted = pending.admit(command, callback);
        if (admitted.isEmpty()) {
            callback.accept(rejected(RejectReason.OVERLOADED));
            return;
        }
        PendingProposal proposal = admitted.get();
        try {
            executor.execute(() -> submit(proposal));
        } catch (RejectedExecutionException closed) {
            if (pending.remove(proposal)) {
                proposal.callback().accept(rejected(RejectReason.CLOSED));
            }
        }
    }

    private void submit(PendingProposal proposal) {
        CompletableFuture<RaftClientReply> reply;
        try {
            reply = submission.apply(proposal);
        } catch (RuntimeException | Error failed) {
            reply = CompletableFuture.failedFuture(failed);
        }
        var _ = reply.whenComplete((response, failure) -> complete(proposal, outcome(proposal, response, failure)));
    }

    private ProposalOutcome outcome(
            PendingProposal proposal, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (reply != null && reply.isSuccess()) {
            return new Committed(reply.getLogIndex());
        }
        Throwable reason = reply == null ? cause(failure) : reply.getException();
        return proposal.mayBeInLog().get() ? new Unknown(text(reason)) : rejected(rejection(reason));
    }

    private static @Nullable Throwable cause(@Nullable Throwable failure) {
        Throwable reason = failure;
        while (reason instanceof CompletionException && reason.getCause() != null) {
            reason = reason.getCause();
        }
        return reason;
    }

    private static RejectReason rejection(@Nullable Throwable reason) {
        if (reason instanceof NotLeaderException
                || reason instanceof LeaderNotReadyException
                || reason instanceof LeaderSteppingDownException) {
            return RejectReason.NOT_ACTIVE;
        }
        return reason instanceof ResourceUnavailableException ? RejectReason.OVERLOADED : RejectReason.CLOSED;
    }

    private static String text(@Nullable Throwable reason) {
        if (reason instanceof NotLeaderException) {
            return "This controller lost leadership before the command was committed";
        }
        return reason == null ? "No response from the metadata log" : "The metadata log failed: " + reason.getMessage();
    }

    private Rejected rejected(RejectReason rejection) {
        return new Rejected(rejection, activeController.get());
    }

    private void complete(PendingProposal proposal, ProposalOutcome outcome) {
        if (pending.remove(proposal)
                && !listenerThread.post(() -> proposal.callback().accept(outcome))) {
            proposal.callback().accept(outcome);
        }
    }

    /** Stops submitting. Proposals that were not submitted yet will be rejected. */
    void stop() {
        executor.shutdownNow();
    }

    /** Completes all pending proposals after the Raft server has closed. */
    void completeRemaining() throws InterruptedException {
        executor.awaitTermination(MetadataLogLimits.CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        for (PendingProposal proposal : pending.all()) {
            complete(
                    proposal,
                    proposal.mayBeInLog().get()
                            ? new Unknown("This controller stopped before the command was committed")
                            : rejected(RejectReason.CLOSED));
        }
    }
}
