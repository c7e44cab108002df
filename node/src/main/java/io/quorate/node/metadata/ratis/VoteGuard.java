package io.quorate.node.metadata.ratis;

import io.quorate.node.metadata.MetadataLogSettings;
import io.quorate.node.metadata.disk.MetadataDirectory;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a controller that started with an empty directory out of elections, because it may have lost entries that it
 * had acknowledged. Thread-safe.
 *
 * <p>It may vote again in two cases. Either the group is bootstrapping: a candidate without a log has passed the
 * pre-vote, and no controller is known to have a log. Or it has copied the log of a current leader. A leader counts as
 * current once a majority without this controller has reported its terms and none is higher, as in the recovery
 * protocol of B. Liskov, J. Cowling: "Viewstamped Replication Revisited", 2012, section 4.3. The reports are the
 * replies to the pre-votes that Ratis sends while it has no leader.
 */
final class VoteGuard {
    private static final Logger LOG = LoggerFactory.getLogger(VoteGuard.class);

    private final String id;
    private final MetadataDirectory directory;
    private final boolean awaitsAll;

    /** How many other controllers must have reported a log. Zero for a joining controller, which knows no peers. */
    private final int reportsNeeded;

    /** The initial members that have not been sent a vote request yet; any of them may have the only log. */
    private final Set<String> notYetPolled = new HashSet<>();

    private final Set<String> peersWithLog = new HashSet<>();
    private long highestTerm;
    private boolean logExists;
    private boolean warned;

    VoteGuard(MetadataLogSettings settings, MetadataDirectory directory) {
        this.id = settings.controllerId();
        this.directory = directory;
        this.awaitsAll = settings.awaitsAll();
        this.reportsNeeded = directory.isReconfigured() ? 0 : settings.peers().size() / 2 + 1;
        this.logExists = directory.isReconfigured();
        settings.peers().forEach(peer -> notYetPolled.add(peer.id()));
        notYetPolled.remove(id);
    }

    /** Throws if this controller must not vote for the candidate. */
    synchronized void beforeVoting(RequestVoteRequestProto request) throws IOException {
        if (directory.mayVote()) {
            return;
        }
        if (request.getCandidateLastEntry().getTerm() > 0) {
            recordLog(request.getServerRequest().getRequestorId().toStringUtf8(), request.getCandidateTerm());
        }
        if (logExists) {
            warn();
            throw rejection();
        }
        bootstrap(request);
    }

    /** Turns the reply to this controller's own vote request into a rejection if it must not be elected. */
    synchronized RequestVoteReplyProto filterReply(RequestVoteRequestProto request, RequestVoteReplyProto reply)
            throws IOException {
        if (directory.mayVote()) {
            return reply;
        }
        String voter = request.getServerRequest().getReplyId().toStringUtf8();
        notYetPolled.remove(voter);
        logExists |= request.getCandidateLastEntry().getTerm() > 0;
        if (reply.getLastEntry().getTerm() > 0) {
            recordLog(voter, reply.getTerm());
        }
        if (logExists || !notYetPolled.isEmpty()) {
            return reply.toBuilder()
                    .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
                    .build();
        }
        bootstrap(request);
        return reply;
    }

    /** Records a failed vote request: by default, bootstrapping does not wait for unreachable controllers. */
    synchronized void voteRequestFailed(RequestVoteRequestProto request) {
        if (!awaitsAll) {
            notYetPolled.remove(request.getServerRequest().getReplyId().toStringUtf8());
        }
    }

    /** Throws if the leader may have been deposed by a vote that this controller has since lost. */
    synchronized void beforeFollowing(String leader, long term) throws IOException {
        if (!directory.mayVote()) {
            recordLog(leader, term);
            if (peersWithLog.size() < reportsNeeded || term < highestTerm) {
                throw rejection();
            }
        }
    }

    /** Allows voting once the log has reached the leader's commit index and an entry of the leader's own term. */
    synchronized void appended(AppendEntriesRequestProto request, AppendEntriesReplyProto reply) throws IOException {
        int count = request.getEntriesCount();
        TermIndex last = count == 0
                ? TermIndex.valueOf(request.getPreviousLog())
                : TermIndex.valueOf(request.getEntries(count - 1));
        if (!directory.mayVote()
                && reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS
                && last.getTerm() == request.getLeaderTerm()
                && last.getIndex() >= request.getLeaderCommit()) {
            directory.allowVoting();
            LOG.info("Controller {} has caught up with the metadata log and can now vote", id);
        }
    }

    private void recordLog(String other, long term) {
        logExists = true;
        highestTerm = Math.max(highestTerm, term);
        if (peersWithLog.size() < reportsNeeded) {
            peersWithLog.add(other);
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
                    "Controller {} started with an empty data directory, but the group already has a"
                            + " log. It will not vote until it has copied that log from an active controller."
                            + " Start the missing controllers. If a majority have lost their data, run 'quorate"
                            + " controller recover' on one that has not.",
                    id);
        }
    }

    private IOException rejection() {
        return new IOException(
                "Controller " + id + " started with an empty data directory and has not copied the log yet");
    }
}
