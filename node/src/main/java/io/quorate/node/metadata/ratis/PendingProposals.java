package io.quorate.node.metadata.ratis;

import io.quorate.api.Bytes;
import io.quorate.core.controller.MetadataLog.ProposalOutcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The pending proposals, limited in count and bytes. Each is removed, and so completed, exactly once. */
final class PendingProposals {
    private final Map<Long, PendingProposal> byCallId = new LinkedHashMap<>();
    private final int maxCount;
    private final long maxBytes;
    private long bytes;
    private long lastCallId;

    PendingProposals(int maxCount, long maxBytes) {
        this.maxCount = maxCount;
        this.maxBytes = maxBytes;
    }

    /** Registers the command; returns empty if a limit is reached. */
    synchronized Optional<PendingProposal> admit(Bytes command, Consumer<ProposalOutcome> callback) {
        if (byCallId.size() >= maxCount || bytes + command.length() > maxBytes) {
            return Optional.empty();
        }
        PendingProposal proposal = new PendingProposal(++lastCallId, command, callback, new AtomicBoolean());
        byCallId.put(proposal.callId(), proposal);
        bytes += command.length();
        return Optional.of(proposal);
    }

    /** Marks the proposal, if it is still pending, as possibly appended. */
    synchronized void appending(long callId) {
        PendingProposal proposal = byCallId.get(callId);
        if (proposal != null) {
            proposal.mayBeInLog().set(true);
        }
    }

    /** Returns false if the proposal was already removed. */
    synchronized boolean remove(PendingProposal proposal) {
        if (byCallId.remove(proposal.callId()) == null) {
            return false;
        }
        bytes -= proposal.command().length();
        return true;
    }

    /** Returns the pending proposals, oldest first. */
    synchronized List<PendingProposal> all() {
        return List.copyOf(byCallId.values());
    }
}
