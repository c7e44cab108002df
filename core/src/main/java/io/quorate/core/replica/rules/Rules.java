package io.quorate.core.replica.rules;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.message.Directive;
import java.util.Arrays;

/**
 * The small rules of a replica on which safety rests. Each method is the product's rule; a simulation overrides one to
 * show what it is for. docs/protocol.md has the reasons, and names the actions mentioned here.
 */
public interface Rules {
    /** The product's rules. */
    Rules STANDARD = new Rules() {};

    /** Earlier than every other moment; stands for "never". */
    long NEVER = Long.MIN_VALUE;

    /**
     * The index up to which a leader's log is committed: W members, including the leader with its own disk, have
     * everything up to it. Action {@code Commit}.
     *
     * @param ownDurable the last index on the leader's own disk
     * @param others the last index that each other member acknowledged in this term, -1 for none, in any order; the
     *     rule may reorder them
     * @param barrier the first index of this term; nothing is committed before it is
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

    /** Whether a leader whose log is committed up to this index serves clients. Action {@code Establish}. */
    default boolean serves(long commitIndex, long barrier) {
        return commitIndex >= barrier;
    }

    /**
     * The last index that a follower acknowledges: everything up to it is confirmed in this term and on disk. Action
     * {@code Acknowledge}.
     *
     * @param confirmed the last index that Appends of this term confirmed or wrote
     * @param durable the last index on this disk
     * @param last the last index of the log
     */
    default long acknowledged(long confirmed, long durable, long last) {
        return Math.min(confirmed, durable);
    }

    /** Whether an acknowledgement given in one term counts for the leader of another. */
    default boolean counts(long acknowledgedIn, long term) {
        return acknowledgedIn == term;
    }

    /**
     * The latest moment, on the leader's monotonic clock, at which W members, including the leader, had surely not yet
     * answered a fence of a later term. {@code HasLease} of the protocol.
     *
     * <p>After Gray and Cheriton, "Leases" (1989): a grant counts from when its request was sent, a promise from when
     * it was received.
     *
     * @param grants when the last request that each other member granted was sent, {@link #NEVER} for none, in any
     *     order; the rule may reorder them
     */
    default long confirmedAt(Configuration configuration, long nowNanos, long[] grants) {
        int needed = configuration.writeQuorum() - 1;
        if (needed == 0) {
            return nowNanos;
        }
        Arrays.sort(grants);
        return grants[grants.length - needed];
    }

    /** Whether a lease confirmed at this moment still holds. */
    default boolean leaseHolds(long confirmedAt, long nowNanos, long leaseNanos) {
        return confirmedAt != NEVER && nowNanos - confirmedAt < leaseNanos;
    }

    /** Whether a worker that starts assumes that it granted a lease just before it stopped. */
    default boolean promisedBeforeStart() {
        return true;
    }

    /**
     * Whether a replica obeys an order to lead. The order is for exactly one term and one incarnation: a leader that
     * restarted has forgotten what it appended and whom it answered, so it never leads again in its term. Action
     * {@code Lead}.
     *
     * @param term the replica's term
     * @param incarnation this worker's incarnation
     */
    default boolean acceptsLead(Directive.Lead directive, long term, long incarnation) {
        return directive.term() == term && directive.incarnation() == incarnation;
    }

    /**
     * Whether a follower's entry conflicts with the leader's at the same index. If so, it is cut together with
     * everything after it. An equal entry cuts nothing, because what follows it may have been acknowledged already.
     * Action {@code Accept}.
     *
     * @param held the term of the entry in this log
     * @param sent the term of the leader's entry
     */
    default boolean conflicts(long held, long sent) {
        return held != sent;
    }

    /**
     * The index up to which a replica applies its log as soon as it restarts. Later entries may exist in this log
     * alone, so they wait until the leader of a term says that they are committed. Action {@code Crash}.
     *
     * @param known the greatest commit index that an entry of the log carries
     * @param last the last index of the log
     */
    default long committedAtStart(long known, long last) {
        return Math.min(known, last);
    }

    /**
     * Whether conditions are evaluated on top of entries that the leader has appended but not committed, so that writes
     * are evaluated in the order of the log. Action {@code AppendWrite}.
     */
    default boolean countsUncommitted() {
        return true;
    }

    /**
     * Whether an entry may end between the changes of one write. If a leader were lost there, only some of them would
     * be done.
     */
    default boolean mayCloseBetween() {
        return false;
    }

    /**
     * Whether a leader that finds a record expired by its clock, but not by log time, advances log time before it
     * answers. Otherwise the next leader, whose clock may be behind, would find the record again. Action {@code Read}.
     */
    default boolean waitsForLogTime() {
        return true;
    }

    /** A new leader continues its predecessor's log time, whatever its own wall clock shows. */
    default long firstLogTime(long continuedMillis, long wallMillis) {
        return continuedMillis;
    }

    /**
     * The last entry that a watch may see.
     *
     * @param applied the last entry that is committed and applied
     * @param last the last entry of the log
     */
    default long watchedUpTo(long applied, long last) {
        return applied;
    }

    /**
     * The entry after which a watch begins.
     *
     * @param seen the last entry that the watch has seen
     * @param barrier the first entry of the leader's term
     */
    default long watchedAfter(long seen, long barrier) {
        return seen;
    }

    /**
     * Whether all entries after the last one that a watch has seen are still kept.
     *
     * @param base the last entry that is no longer kept
     */
    default boolean isRetained(long seen, long base) {
        return seen >= base;
    }

    /** Whether the entry ends every watch, because it removed all keys without naming them. */
    default boolean endsWatches(Entry entry) {
        return entry.changes().stream().anyMatch(Change.Clear.class::isInstance);
    }

    /**
     * Whether a replica's state contains everything that a leader's answer showed.
     *
     * @param applied the last position in the replica's state
     * @param shown the last position in the leader's state
     */
    default boolean reaches(LogPosition applied, LogPosition shown) {
        return applied.compareTo(shown) >= 0;
    }

    /**
     * The lowest number of a session's writes that is not forgotten; a write below it is never done again.
     *
     * @param stored the lowest number according to the session's state
     * @param fromClient the lowest number that the client sent with a write, which may be older
     */
    default long lowest(long stored, long fromClient) {
        return Math.max(stored, fromClient);
    }

    /** Whether a session has ended by that log time. From then on all its writes are refused, even the first one. */
    default boolean hasEnded(long endsMillis, long logTimeMillis) {
        return endsMillis <= logTimeMillis;
    }
}
