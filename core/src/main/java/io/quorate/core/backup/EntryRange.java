package io.quorate.core.backup;

import io.quorate.core.cluster.LogPosition;

/**
 * A contiguous range of committed entries of one partition and one term.
 *
 * @param after the entry before the first one; may be of an earlier term
 */
public record EntryRange(int partition, LogPosition after, LogPosition last) {
    public LogPosition first() {
        return new LogPosition(last.term(), after.index() + 1);
    }

    public boolean contains(LogPosition position) {
        return position.term() == last.term() && position.index() > after.index() && position.index() <= last.index();
    }

    /** Returns this range with another end in the same term. */
    public EntryRange upTo(LogPosition end) {
        return new EntryRange(partition, after, end);
    }
}
