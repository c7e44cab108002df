package io.quorate.core.replica.catchup;

import io.quorate.core.cluster.Member;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import org.jspecify.annotations.Nullable;

/** What a leader knows, in its term, about one other replica. Action {@code Heard}. */
public final class Progress {
    /** How entries are sent to the replica. */
    enum Mode {
        /** One message at a time, until it is known where the logs agree. */
        PROBE,
        /** One message after another, without waiting for answers. */
        REPLICATE,
        /** A snapshot is on its way. */
        SNAPSHOT
    }

    private static final long MAX_BACKOFF_FACTOR = 8;
    private static final long MAX_WINDOW_DIVISOR = 8;

    public final Member member;
    public final boolean learner;
    Mode mode = Mode.REPLICATE;
    long next;
    long match = -1;
    long applied;
    long sentCommit;
    public long grantedNanos = Rules.NEVER;
    public long leaseSentNanos = Rules.NEVER;

    @Nullable
    public SnapshotSender snapshot;
    /** The entries that are kept for the replica while it is sent a snapshot or lags. */
    public Retention.@Nullable Pin pin;
    /** How much should be kept while the next snapshot is sent, because less was not enough. */
    long wantedBytes;
    /** Whether the worker runs on another disk, so that nothing sent there reaches this replica. */
    boolean diskReplaced;

    /** When the oldest message that waits for an answer was sent, or when the last answer came. */
    private long waitsSinceNanos;

    private boolean awaitsReply;
    private boolean everSent;
    private long lastReplyNanos;
    private long backoff = 1;
    private long windowDivisor = 1;
    /** The last index before the entries that were sent to it in this term. */
    private final long sentAfter;

    Progress(Member member, boolean learner, long next) {
        this.member = member;
        this.learner = learner;
        this.next = next;
        this.sentAfter = next - 1;
    }

    /** The last index that the replica is known to have; if none is known, the last before those that it was sent. */
    long acknowledged() {
        return match < 0 ? sentAfter : match;
    }

    /** How many bytes may be on their way to the replica. */
    long windowBytes(WorkerSettings settings) {
        return settings.inFlightBytes() / windowDivisor;
    }

    /**
     * Notes that a message was sent. In a stream without answers the first unanswered message counts, so that the
     * stream does not look alive.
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

    /** How long the replica has been silent, counted from the first message if it has never answered. */
    long silentNanos(long nowNanos) {
        return nowNanos - lastReplyNanos;
    }

    /** When the next answer becomes overdue. */
    long resendAtNanos(WorkerSettings settings) {
        return waitsSinceNanos + settings.resendNanos() * backoff;
    }

    public void backOff() {
        backoff = Math.min(backoff * 2, MAX_BACKOFF_FACTOR);
    }

    /** Notes that an answer is overdue, and sends less at a time until acknowledgements come again. */
    void overdue() {
        backOff();
        windowDivisor = MAX_WINDOW_DIVISOR;
    }

    void matched(long index) {
        if (index > match) {
            windowDivisor = Math.max(1, windowDivisor / 2);
        }
        match = Math.max(match, index);
        next = Math.max(next, match + 1);
    }

    /** Goes back to one message at a time, from the first entry that the replica may lack. */
    void probeFrom(long index) {
        mode = Mode.PROBE;
        next = Math.max(index, match + 1);
    }

    public PartitionReport.PeerProgress report(long lastIndex, long closeEntries) {
        boolean close = mode == Mode.REPLICATE && match >= 0 && match + closeEntries >= lastIndex;
        int percent = snapshot == null ? -1 : snapshot.percent();
        return new PartitionReport.PeerProgress(member, match, learner, percent, close);
    }
}
