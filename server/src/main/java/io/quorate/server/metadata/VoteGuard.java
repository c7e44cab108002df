package io.quorate.server.metadata;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a controller that started on an empty folder out of elections, because it may have lost entries that it had
 * acknowledged. Thread-safe.
 *
 * <p>It may vote again in two cases. Either the group is being founded: a candidate without a log has passed the
 * pre-vote, and no controller is known to have a log. Or it has copied the log of a current leader. A leader counts as
 * current once a majority without this controller has reported its terms and none is greater, as in the recovery
 * protocol of B. Liskov, J. Cowling: "Viewstamped Replication Revisited", 2012, section 4.3. The reports are the
 * answers to the pre-votes that Ratis sends while it hears no leader.
 */
final class VoteGuard {
    private static final Logger LOG = LoggerFactory.getLogger(VoteGuard.class);

    private final String id;
    private final MetadataDirectory directory;

    /** How many others must have reported a log. None for a controller that joins, which knows no others. */
    private final int witnessesNeeded;

    /** The founders that this controller has not asked for a vote yet; any of them may have the only log. */
    private final Set<String> notYetPolled = new HashSet<>();

    private final Set<String> witnesses = new HashSet<>();
    private long highestTerm;
    private boolean logExists;
    private boolean warned;

    VoteGuard(MetadataLogSettings settings, MetadataDirectory directory) {
        this.id = settings.controllerId();
        this.directory = directory;
        this.witnessesNeeded = directory.isReconfigured() ? 0 : settings.peers().size() / 2 + 1;
        this.logExists = directory.isReconfigured();
        settings.peers().forEach(peer -> notYetPolled.add(peer.id()));
        notYetPolled.remove(id);
    }

    /** Throws what is to be answered to a candidate that may not have this controller's vote. */
    synchronized void beforeVoting(RequestVoteRequestProto request) throws IOException {
        if (directory.mayVote()) {
            return;
        }
        if (request.getCandidateLastEntry().getTerm() > 0) {
            witness(request.getServerRequest().getRequestorId().toStringUtf8(), request.getCandidateTerm());
        }
        if (logExists) {
            warn();
            throw rejection();
        }
        bootstrap(request);
    }

    /** The answer to this controller's own request for a vote, turned into a rejection if it may not be elected. */
    synchronized RequestVoteReplyProto filterReply(RequestVoteRequestProto request, RequestVoteReplyProto reply)
            throws IOException {
        if (directory.mayVote()) {
            return reply;
        }
        String voter = request.getServerRequest().getReplyId().toStringUtf8();
        notYetPolled.remove(voter);
        logExists |= request.getCandidateLastEntry().getTerm() > 0;
        if (reply.getLastEntry().getTerm() > 0) {
            witness(voter, reply.getTerm());
        }
        if (logExists || !notYetPolled.isEmpty()) {
            return reply.toBuilder()
                    .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
                    .build();
        }
        bootstrap(request);
        return reply;
    }

    /** Notes that a request for a vote failed: founding a group does not wait for controllers that are absent. */
    synchronized void voteRequestFailed(RequestVoteRequestProto request) {
        notYetPolled.remove(request.getServerRequest().getReplyId().toStringUtf8());
    }

    /** Throws what is to be answered to a leader that may have been deposed with this controller's lost vote. */
    synchronized void beforeFollowing(String leader, long term) throws IOException {
        if (!directory.mayVote()) {
            witness(leader, term);
            if (witnesses.size() < witnessesNeeded || term < highestTerm) {
                throw rejection();
            }
        }
    }

    /** An entry of the leader's own term follows everything that was committed before that term. */
    synchronized void appended(AppendEntriesRequestProto request, AppendEntriesReplyProto reply) throws IOException {
        int count = request.getEntriesCount();
        long lastTerm = count == 0
                ? request.getPreviousLog().getTerm()
                : request.getEntries(count - 1).getTerm();
        if (!directory.mayVote()
                && reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS
                && lastTerm == request.getLeaderTerm()
                && (count == 0
                                ? request.getPreviousLog().getIndex()
                                : request.getEntries(count - 1).getIndex())
                        >= request.getLeaderCommit()) {
            directory.allowVoting();
            LOG.info("Controller {} has copied the group's log and takes part in elections", id);
        }
    }

    private void witness(String other, long term) {
        logExists = true;
        highestTerm = Math.max(highestTerm, term);
        if (witnesses.size() < witnessesNeeded) {
            witnesses.add(other);
        }
    }

    private void bootstrap(RequestVoteRequestProto request) throws IOException {
        if (!request.getPreVote()) {
            directory.allowVoting();
        }
    }

    private void warn() {
        if (!warned) {
            warned = true;
            LOG.warn(
                    "Controller {} started on an empty folder, and the group already has a log. It does not vote until"
                            + " it has copied that log from an active controller. Start the controllers that are"
                            + " missing. If most have lost their folders, run 'quorate controller recover' on one that"
                            + " has not.",
                    id);
        }
    }

    private IOException rejection() {
        return new IOException("Controller " + id + " started on an empty folder and has not copied the log yet");
    }
}
