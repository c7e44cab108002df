package io.quorate.core.replica.rules;

import io.quorate.api.Revision;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.message.Directive;
import java.util.Arrays;
import java.util.List;

/**
 * The safety rules of a replica, one method each, so that the simulation can override one to inject a bug and check
 * that it is detected. Actions are those of the TLA+ specification; docs/protocol.md gives the reasons.
 */
public interface Rules {
    Rules STANDARD = new Rules() {};

    /** A time earlier than any other. */
    long NEVER = Long.MIN_VALUE;

    /**
     * Returns the commit index: the highest index that W members, including the leader, have on disk. As in Raft,
     * entries of earlier terms are committed only together with one of the current term. TLA+ action {@code Commit}.
     *
     * @param others the match indexes of the other members, -1 for none; may be reordered
     * @param barrier the first index of this term
     * @return 0 if this term has committed nothing yet
     */
    default long committed(Configuration configuration, long ownDurable, long[] others, long barrier) {
        long candidate = ownDurable;
        int needed = configuration.writeQuorum() - 1;
        if (needed > 0) {
            Arrays.sort(others);
            candidate = Math.min(candidate, others[others.length - needed]);
        }
        return candidate >= barrier ? candidate : 0;
    }

    /** Whether the leader may serve clients. TLA+ action {@code Establish}. */
    default boolean serves(long commitIndex, long barrier) {
        return commitIndex >= barrier;
    }

    /**
     * Returns the index that a follower acknowledges. TLA+ action {@code Acknowledge}.
     *
     * @param confirmed the last index known to match the current leader's log
     * @param durable the last index on this disk
     * @param last the last index of the log
     */
    default long acknowledged(long confirmed, long durable, long last) {
        return Math.min(confirmed, durable);
    }

    /** Whether an acknowledgement counts for the leader of {@code term}. */
    default boolean counts(long acknowledgedIn, long term) {
        return acknowledgedIn == term;
    }

    /**
     * Returns the latest time, on the leader's monotonic clock, at which W members, including the leader, had not yet
     * replied to a fence of a later term. {@code HasLease} in the specification.
     *
     * <p>After Gray and Cheriton, "Leases" (1989): a grant counts from when its request was sent, a promise from when
     * it was received.
     *
     * @param grants when each other member's last granted request was sent, or {@link #NEVER}; may be reordered
     */
    default long confirmedAt(Configuration configuration, long nowNanos, long[] grants) {
        int needed = configuration.writeQuorum() - 1;
        if (needed == 0) {
            return nowNanos;
        }
        Arrays.sort(grants);
        return grants[grants.length - needed];
    }

    default boolean leaseHolds(long confirmedAt, long nowNanos, long leaseNanos) {
        return confirmedAt != NEVER && nowNanos - confirmedAt < leaseNanos;
    }

    /** Whether a starting worker assumes that it granted a lease just before it stopped. */
    default boolean promisedBeforeStart() {
        return true;
    }

    /**
     * Whether a replica accepts a directive to lead, which is valid for one term and one incarnation. A restarted
     * leader may have lost entries that it had sent, so it never leads again in the same term. TLA+ action {@code Lead}.
     */
    default boolean acceptsLead(Directive.Lead directive, long term, long incarnation) {
        return directive.term() == term && directive.incarnation() == incarnation;
    }

    /**
     * Whether a follower's entry conflicts with the leader's at the same index, so that the log is truncated from
     * there. A matching entry truncates nothing, because later entries may have been acknowledged. TLA+ action {@code
     * Accept}.
     *
     * @param held the term of the follower's entry
     * @param sent the term of the leader's entry
     */
    default boolean conflicts(long held, long sent) {
        return held != sent;
    }

    /**
     * Returns the index up to which a restarted replica applies its log. Later entries may be uncommitted, so they wait
     * for a leader's commit index. TLA+ action {@code Crash}.
     *
     * @param known the highest commit index recorded in an entry of the log
     */
    default long committedAtStart(long known, long last) {
        return Math.min(known, last);
    }

    /**
     * Whether conditions are evaluated on top of entries that the leader has appended but not committed, so that writes
     * are evaluated in the order of the log. TLA+ action {@code AppendWrite}.
     */
    default boolean countsUncommitted() {
        return true;
    }

    /** Whether the changes of one write may span entries. A failover could then commit only some of them. */
    default boolean maySplitWrite() {
        return false;
    }

    /**
     * Whether a leader advances log time before it reports a record as expired by its own clock. Otherwise a successor
     * with a slower clock would return the record again. TLA+ action {@code Read}.
     */
    default boolean waitsForLogTime() {
        return true;
    }

    /** A new leader continues its predecessor's log time, whatever its own wall clock shows. */
    default long firstLogTime(long continuedMillis, long wallMillis) {
        return continuedMillis;
    }

    /** Returns the last index that a watch may see. */
    default long watchedUpTo(long applied, long last) {
        return applied;
    }

    /** Returns the last index whose pub/sub messages a subscriber may receive. */
    default long publishedUpTo(long applied, long last) {
        return applied;
    }

    /** Returns the index after which a watch resumes. */
    default long watchedAfter(long seen, long barrier) {
        return seen;
    }

    /**
     * Whether all entries after {@code seen} are retained.
     *
     * @param base the last trimmed entry
     */
    default boolean isRetained(long seen, long base) {
        return seen >= base;
    }

    /** Whether the entry ends the watches that it overlaps, because it cleared keys without listing them. */
    default boolean endsWatches(Entry entry) {
        return entry.changes().stream().anyMatch(Change.Clear.class::isInstance);
    }

    /** Whether a replica's applied state includes the position in a leader's reply. */
    default boolean reaches(LogPosition applied, LogPosition shown) {
        return applied.compareTo(shown) >= 0;
    }

    /**
     * Returns the lowest sequence number whose outcome a session retains; a write below it is never applied again. The
     * client's value may be outdated.
     */
    default long lowest(long stored, long fromClient) {
        return Math.max(stored, fromClient);
    }

    /**
     * Whether a Redis request takes the replies of the atomic commands that earlier attempts have run, instead of
     * running them.
     */
    default boolean replaysRetryRecords() {
        return true;
    }

    /** Whether an attempt of a Redis request logs where it ends, so that a delayed attempt cannot run more of it. */
    default boolean logsLastRecord(boolean isRetry) {
        return isRetry;
    }

    /**
     * Whether a gateway accepts the reply to a Redis request. A first attempt may have stopped or changed nothing where a
     * retry continues.
     */
    default boolean isFinalReply(boolean isReplyToRetry, boolean wasRetried) {
        return isReplyToRetry || !wasRetried;
    }

    /** Whether a write other than a Redis command drops the pages that its key had. A new TTL keeps the collection. */
    default boolean dropsReplacedPages(boolean keepsCollection) {
        return !keepsCollection;
    }

    /** Whether the entry that removes an expired collection drops its pages. Nothing would find them later. */
    default boolean dropsExpiredPages() {
        return true;
    }

    /** Whether a blocking pop is answered only once it is committed. Otherwise a successor could pop the element again. */
    default boolean blockingPopAwaitsCommit() {
        return true;
    }

    /** Whether a blocked client whose timeout has passed is told so. An attempt in flight may have taken an element. */
    default boolean mayTimeOut(boolean mayHavePopped) {
        return !mayHavePopped;
    }

    /** Whether a leader queues a renewed waiter that it does not know. Queues are in memory, and a failover loses them. */
    default boolean queuesRenewedWaiters() {
        return true;
    }

    /** Whether a session has expired at that log time. All its writes are then rejected, even first attempts. */
    default boolean hasEnded(long endsMillis, long logTimeMillis) {
        return endsMillis <= logTimeMillis;
    }

    /** Whether an intent locks the keys that its transaction only reads. They could otherwise change before the commit. */
    default boolean locksReadKeys() {
        return true;
    }

    /** Whether a participant votes only once its intent is committed. A failover would otherwise lose the locks. */
    default boolean votesAfterCommit() {
        return true;
    }

    /** Whether a new leader locks the keys of the intents that it inherits. */
    default boolean inheritsIntents() {
        return true;
    }

    /** Whether a write waits for the intents on its keys, whose transactions would otherwise overwrite it. */
    default boolean writesWaitForIntents() {
        return true;
    }

    /** Whether a read waits for an exclusive intent on its key, whose transaction may have committed. */
    default boolean readsWaitForIntents() {
        return true;
    }

    /** Whether a transaction's locks are held until the coordinator's log so far is committed. */
    default boolean holdsLocksUntilCommit() {
        return true;
    }

    /** Whether a decision applies to an intent. A delayed Prepare may have logged another one after the commit. */
    default boolean commitsIntent(Revision intent, Revision decided) {
        return intent.equals(decided);
    }

    /** Whether a leader takes an intent of a later term for resolved. It lacks that intent only because it is deposed. */
    default boolean acknowledgesLaterIntents() {
        return false;
    }

    /**
     * Whether a participant acknowledges a decision only once its changes are committed, because the coordinator then
     * forgets it.
     */
    default boolean acknowledgesAfterCommit() {
        return true;
    }

    /** Whether a new leader sends the decisions that it inherits. */
    default boolean resumesDecisions() {
        return true;
    }

    /** Whether a transaction without a decision has aborted. An active one may still commit, and so may a later leader's. */
    default boolean presumesAbort(long transactionTerm, long term, boolean isActive) {
        return transactionTerm <= term && !isActive;
    }

    /** Whether a participant releases an old intent. It must not give up on a coordinator that does not answer. */
    default boolean releasesIntent(boolean hasAborted) {
        return hasAborted;
    }

    /** Whether keys that were read without locks are a snapshot. */
    default boolean acceptsRead(boolean isUnchanged) {
        return isUnchanged;
    }

    /** Whether a listing that has not paused transactions may read a partition. */
    default boolean servesUnpausedListing(boolean hadTransaction) {
        return !hadTransaction;
    }

    /**
     * Whether a worker takes the backup round from a transaction's message. A restore point could otherwise hold half
     * of it.
     */
    default boolean observesRounds() {
        return true;
    }

    /** Whether a worker takes the backup round from a directive. A new leader's predecessor may have answered it. */
    default boolean observesRoundOfDirectives() {
        return true;
    }

    /** Whether an intent waits for the locks of other transactions. */
    default boolean intentsWaitForLocks() {
        return true;
    }

    /** Whether a transaction keeps the intents of others away from its keys in its coordinating partition. */
    default boolean reservesCoordinatorKeys() {
        return true;
    }

    /** Whether the coordinator sends a decision only once it is committed. A failover could otherwise lose it. */
    default boolean sendsOnlyCommittedDecisions() {
        return true;
    }

    /** Whether the coordinator keeps a decision until every participant has acknowledged it. */
    default boolean repeatsDecisions() {
        return true;
    }

    /** Whether a participant asks the coordinator about an old intent, whose release may have been lost. */
    default boolean asksAboutIntents() {
        return true;
    }

    /** Whether a partition's horizon stops at its oldest intent. */
    default boolean intentsLimitHorizon() {
        return true;
    }

    /** Whether a read without locks notices that an absent key may have existed meanwhile. */
    default boolean tracksRemovals() {
        return true;
    }

    /** Returns the order in which a transaction waits for its partitions. It is the same for all, or they could deadlock. */
    default List<Integer> lockOrder(List<Integer> ascending, int coordinator) {
        return ascending;
    }

    /** Whether other requests stay out of a partition while a long request reads it or changes it. */
    default boolean longRequestsLockThePartition() {
        return true;
    }

    /** Whether a large write is decided only once all of its parts are in the log. */
    default boolean decidesAfterStaging() {
        return true;
    }

    /** Whether a new leader finishes or discards the large write of its predecessor. */
    default boolean inheritsStagedParts() {
        return true;
    }

    /** Whether a position may be part of a restore point, which must not divide a large write. */
    default boolean isRestorable(boolean isWhole) {
        return isWhole;
    }
}
