package io.quorate.core.replica.catchup;

import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import org.jspecify.annotations.Nullable;

/**
 * A leader's view of one follower or learner, like {@code tracker.Progress} in etcd's raft. It lives for one term, so
 * only acknowledgements of that term count. TLA+ action {@code Heard}.
 *
 * <p>A member starts in {@code REPLICATE} mode and a learner in {@code PROBE}. A mismatch or a timeout leads to {@code
 * PROBE}, an acknowledgement back to {@code REPLICATE}, and a need for trimmed entries or a repair to {@code SNAPSHOT}.
 */
public final class Progress {
    enum Mode {
        /** One append at a time, until the point where the logs match is known. */
        PROBE,
        /** Appends are pipelined, up to the in-flight window. */
        REPLICATE,
        /** A snapshot is in flight, and no entries are sent. */
        SNAPSHOT
    }

    private static final long MAX_BACKOFF_FACTOR = 8;
    private static final long MAX_WINDOW_DIVISOR = 8;

    /** A member that has left an append unanswered for longer is not relied on. */
    private static final long PROMPT_NANOS = 2 * Now.NANOS_PER_MILLI;

    public final Member member;
    public final boolean learner;
    Mode mode = Mode.REPLICATE;
    /** The next index to send, Raft's nextIndex. Always above {@link #match}; advances on sending in REPLICATE mode. */
    long next;
    /**
     * The peer's log equals the leader's and is durable up to here, Raft's matchIndex. It is -1 until the first
     * acknowledgement, and again if the peer may have lost entries; otherwise it never decreases.
     */
    long match = -1;
    /** Like {@link #match}, for entries that the peer may not have synced. It commits nothing. */
    public long written = -1;

    /** When the match index last increased. */
    private long matchedNanos;
    /** Until when further entries may be held back, if the quorum does not need this peer. */
    long deferredUntilNanos = Long.MIN_VALUE;
    /** The applied index that the peer reported. Appends are resent while it is below the commit index. */
    long applied;
    /** The commit index in the last append. If it falls behind, an empty append follows. */
    long sentCommit;
    /** When the last lease request that the peer granted was sent. Reset by a clock step. */
    public long grantedNanos = Rules.NEVER;
    /** When the last lease request was sent, granted or not. */
    public long leaseSentNanos = Rules.NEVER;

    /** The transfer in progress; non-null exactly in SNAPSHOT mode. */
    @Nullable public SnapshotSender snapshot;
    /** Retains log entries for the peer while it receives a snapshot or lags. */
    public Retention.@Nullable Pin pin;
    /** The size to request for the next pin after the last one overflowed; otherwise 0. */
    long nextPinBytes;
    /** Whether the worker now runs on another disk. If so, the peer is sent nothing and its match does not count. */
    boolean diskReplaced;

    /** The start of the resend timeout: the oldest unanswered message, or the last reply. */
    private long waitsSinceNanos;

    private boolean awaitsReply;
    private boolean everSent;
    private long lastReplyNanos;
    /** Multiplies the resend timeout. Doubles on each timeout; any reply resets it. */
    private long backoff = 1;
    /** Divides the in-flight window. A timeout sets the maximum; each new acknowledgement halves it. */
    private long windowDivisor = 1;
    /** The end of the leader's log when this peer was added. */
    private final long sentAfter;

    Progress(Member member, boolean learner, long next) {
        this.member = member;
        this.learner = learner;
        this.next = next;
        this.sentAfter = next - 1;
    }

    /** Returns the index at which the in-flight window starts. */
    long acknowledged() {
        return match < 0 ? sentAfter : match;
    }

    /** Returns the limit on unacknowledged bytes. */
    long windowBytes(WorkerSettings settings) {
        return settings.inFlightBytes() / windowDivisor;
    }

    /**
     * Records a send. In a pipeline only the first unanswered message starts the timeout, so that continued sending
     * cannot hide a dead peer.
     */
    void sent(long nowNanos) {
        if (!everSent) {
            lastReplyNanos = nowNanos;
            everSent = true;
        }
        if (mode != Mode.REPLICATE || !awaitsReply) {
            waitsSinceNanos = nowNanos;
        }
        awaitsReply = true;
    }

    void replied(long nowNanos) {
        backoff = 1;
        lastReplyNanos = nowNanos;
        waitsSinceNanos = nowNanos;
        awaitsReply = false;
    }

    /** Returns the time since the last reply, or since the first message if there was none. */
    long nanosSinceReply(long nowNanos) {
        return nowNanos - lastReplyNanos;
    }

    long resendAtNanos(WorkerSettings settings) {
        long timeoutNanos = Math.max(settings.resendNanos(), snapshot == null ? 0 : snapshot.timeoutNanos());
        return waitsSinceNanos + timeoutNanos * backoff;
    }

    public void backOff() {
        backoff = Math.min(backoff * 2, MAX_BACKOFF_FACTOR);
    }

    /** Backs off and shrinks the window after a timeout. */
    void timedOut() {
        backOff();
        windowDivisor = MAX_WINDOW_DIVISOR;
    }

    /** Whether this peer has acknowledged more than the other, or as much earlier, and is not overdue. */
    boolean isAheadOf(Progress other, long nowNanos) {
        return mode == Mode.REPLICATE
                && !diskReplaced
                && (match == other.match ? matchedNanos < other.matchedNanos : match > other.match)
                && (!awaitsReply || nowNanos - waitsSinceNanos < PROMPT_NANOS);
    }

    void matched(long index, long nowNanos) {
        if (index > match) {
            matchedNanos = nowNanos;
            windowDivisor = Math.max(1, windowDivisor / 2);
        }
        match = Math.max(match, index);
        next = Math.max(next, match + 1);
    }

    void probeFrom(long index) {
        mode = Mode.PROBE;
        next = Math.max(index, match + 1);
    }

    public PartitionReport.PeerProgress report(long lastIndex, long maxPromotionLag) {
        boolean caughtUp = mode == Mode.REPLICATE && match >= 0 && match + maxPromotionLag >= lastIndex;
        int percent = snapshot == null ? -1 : snapshot.percent();
        return new PartitionReport.PeerProgress(member, match, learner, percent, caughtUp);
    }
}
