package io.quorate.core.replica.rules;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.message.Directive;
import java.util.Arrays;
import java.util.List;

/**
 * The safety rules of a replica. One that is a formula is a method here, and one that prescribes a step is a {@link
 * Rule}. The simulation breaks one at a time, to check that it detects the bug. Actions are those of the TLA+
 * specification; docs/protocol.md gives the reasons.
 */
public interface Rules {
    Rules STANDARD = new Rules() {};

    /** A time earlier than any other. */
    long NEVER = Long.MIN_VALUE;

    /** Whether the step of the rule is taken. Only an injected bug skips one. */
    default boolean enforces(Rule rule) {
        return true;
    }

    /**
     * An entry is committed once W members, including the leader, have it on disk. As in Raft,
     * entries of earlier terms are committed only together with one of the current term. TLA+ action {@code Commit}.
     *
     * @param others the match indexes of the other members, -1 for none; may be reordered
     * @param barrier the first index of this term
     * @return the commit index, or 0 if this term has committed nothing yet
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

    /**
     * The replies of a relaxed database wait for the same quorum as a commit, but not for its syncs. TLA+ action {@code
     * Release}.
     */
    default long released(Configuration configuration, long ownWritten, long[] others, long barrier) {
        return committed(configuration, ownWritten, others, barrier);
    }

    /** A leader serves clients once its barrier is committed. TLA+ action {@code Establish}. */
    default boolean serves(long commitIndex, long barrier) {
        return commitIndex >= barrier;
    }

    /**
     * A follower acknowledges only what matches the current leader's log and is on its disk. TLA+ action {@code Acknowledge}.
     *
     * @param confirmed the last index known to match the current leader's log
     * @param durable the last index on this disk
     */
    default long acknowledged(long confirmed, long durable) {
        return Math.min(confirmed, durable);
    }

    /** An acknowledgment counts only in the term in which it was sent. */
    default boolean counts(long acknowledgedIn, long term) {
        return acknowledgedIn == term;
    }

    /**
     * A leader is confirmed at the latest time, on its monotonic clock, at which W members, including itself, had not
     * yet replied to a fence of a later term. {@code HasLease} in the specification.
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

    /** A lease lasts from the confirmation for no longer than the members have promised. */
    default boolean leaseHolds(long confirmedAt, long nowNanos, long leaseNanos) {
        return confirmedAt != NEVER && nowNanos - confirmedAt < leaseNanos;
    }

    /**
     * A directive to lead is valid for one term and one incarnation. A restarted leader may have lost entries that it
     * had sent, so it never leads again in the same term. TLA+ action {@code Lead}.
     */
    default boolean acceptsLead(Directive.Lead directive, long term, long incarnation) {
        return directive.term() == term && directive.incarnation() == incarnation;
    }

    /**
     * A follower truncates its log from an entry whose term differs from the leader's at that index. A matching entry
     * truncates nothing, because later entries may have been acknowledged. TLA+ action {@code Accept}.
     *
     * @param held the term of the follower's entry
     * @param sent the term of the leader's entry
     */
    default boolean conflicts(long held, long sent) {
        return held != sent;
    }

    /**
     * A restarted replica applies only the entries that it knows to be committed. Later ones wait for a leader's commit
     * index. TLA+ action {@code Crash}.
     *
     * @param known the highest commit index recorded in an entry of the log
     */
    default long committedAtStart(long known, long last) {
        return Math.min(known, last);
    }

    /** A watch resumes right after what it has seen, also at a new leader. */
    default long watchedAfter(long seen, long barrier) {
        return seen;
    }

    /**
     * The lowest sequence number whose outcome a session retains never decreases, although the client's value may be
     * outdated. A write below it is never applied again.
     */
    default long lowest(long stored, long fromClient) {
        return Math.max(stored, fromClient);
    }

    /**
     * Once a gateway has retried a Redis batch, it accepts only the reply to a retry. The first attempt may have stopped
     * or changed nothing where a retry continues.
     */
    default boolean isFinalReply(boolean isReplyToRetry, boolean wasRetried) {
        return isReplyToRetry || !wasRetried;
    }

    /** A transaction without a decision has aborted, unless it is active or belongs to a later leader. */
    default boolean presumesAbort(long transactionTerm, long term, boolean isActive) {
        return transactionTerm <= term && !isActive;
    }

    /** All transactions wait for their partitions in the same order, or they could deadlock. */
    default List<Integer> lockOrder(List<Integer> ascending, int coordinator) {
        return ascending;
    }
}
