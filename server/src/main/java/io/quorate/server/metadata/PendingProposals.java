package io.quorate.server.metadata;

import io.quorate.api.Bytes;
import io.quorate.core.controller.MetadataLog.ProposalOutcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The proposals that wait to be decided, bounded in number and bytes; each is taken out, and told, once. */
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

    /** Takes the command in, or answers empty when there is no room. */
    synchronized Optional<PendingProposal> admit(Bytes command, Consumer<ProposalOutcome> callback) {
        if (byCallId.size() >= maxCount || bytes + command.length() > maxBytes) {
            return Optional.empty();
        }
        PendingProposal proposal = new PendingProposal(++lastCallId, command, callback);
        byCallId.put(proposal.callId(), proposal);
        bytes += command.length();
        return Optional.of(proposal);
    }

    /** Notes that the command is about to be appended, if it is still open. */
    synchronized void appending(long callId) {
        PendingProposal proposal = byCallId.get(callId);
        if (proposal != null) {
            proposal.appending();
        }
    }

    /** Takes the proposal out; false when that was done before. */
    synchronized boolean remove(PendingProposal proposal) {
        if (byCallId.remove(proposal.callId()) == null) {
            return false;
        }
        bytes -= proposal.command().length();
        return true;
    }

    /** The proposals that are still open, oldest first. */
    synchronized List<PendingProposal> all() {
        return List.copyOf(byCallId.values());
    }
}
