package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a partition's log.
 *
 * <p>An entry can keep its encoding, because the disk and all followers get the same bytes. Entries are equal whether
 * or not they keep it. Thread-safe.
 */
public final class Entry {
    private final LogPosition position;
    private final long previousTerm;
    private final long logTimeMillis;
    private final ClockOffset clockOffset;
    private final long commitIndex;
    private final List<Change> changes;
    private @Nullable Bytes encoding;

    /**
     * @param term the term of the leader that made it
     * @param index its place in the log, from 1 without gaps
     * @param previousTerm the term of the entry before it, 0 for the first
     * @param logTimeMillis in milliseconds since 1970; never less than the previous entry's
     * @param clockOffset how far that time was ahead of the leader's wall clock
     * @param commitIndex the last index that the leader knew to be committed when it made the entry
     * @param changes in the order in which they apply
     */
    public Entry(
            long term,
            long index,
            long previousTerm,
            long logTimeMillis,
            ClockOffset clockOffset,
            long commitIndex,
            List<Change> changes) {
        this.clockOffset = clockOffset;
        this.position = new LogPosition(term, index);
        this.previousTerm = previousTerm;
        this.logTimeMillis = logTimeMillis;
        this.commitIndex = commitIndex;
        this.changes = List.copyOf(changes);
    }

    /** An entry without a clock offset. */
    public Entry(long term, long index, long previousTerm, long logTimeMillis, long commitIndex, List<Change> changes) {
        this(term, index, previousTerm, logTimeMillis, ClockOffset.NONE, commitIndex, changes);
    }

    public long term() {
        return position.term();
    }

    public long index() {
        return position.index();
    }

    public long previousTerm() {
        return previousTerm;
    }

    /** Its log time, in milliseconds since 1970; never less than the previous entry's. */
    public long logTimeMillis() {
        return logTimeMillis;
    }

    public ClockOffset clockOffset() {
        return clockOffset;
    }

    public long commitIndex() {
        return commitIndex;
    }

    public List<Change> changes() {
        return changes;
    }

    public LogPosition position() {
        return position;
    }

    /** The entry's encoding, if it is kept; null otherwise. */
    public @Nullable Bytes encoding() {
        return encoding;
    }

    /** Keeps the entry's encoding, of which there is only one form. */
    public void cacheEncoding(Bytes encoded) {
        encoding = encoded;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Entry entry
                && position.equals(entry.position)
                && previousTerm == entry.previousTerm
                && logTimeMillis == entry.logTimeMillis
                && clockOffset.equals(entry.clockOffset)
                && commitIndex == entry.commitIndex
                && changes.equals(entry.changes);
    }

    @Override
    public int hashCode() {
        return Objects.hash(position, previousTerm, logTimeMillis, clockOffset, commitIndex, changes);
    }

    @Override
    public String toString() {
        return "Entry[term=" + term() + ", index=" + index() + ", previousTerm=" + previousTerm + ", logTimeMillis="
                + logTimeMillis + (clockOffset.isNone() ? "" : ", " + clockOffset) + ", commitIndex=" + commitIndex
                + ", changes=" + changes + "]";
    }
}
