package io.quorate.core.backup;

import io.quorate.core.cluster.LogPosition;

/**
 * Committed entries of one partition and one term, without a gap.
 *
 * @param after the entry before the first, which may be of an earlier term
 */
public record EntryRange(int partition, LogPosition after, LogPosition last) {
    public LogPosition first() {
        return new LogPosition(last.term(), after.index() + 1);
    }

    public boolean contains(LogPosition position) {
        return position.term() == last.term() && position.index() > after.index() && position.index() <= last.index();
    }

    /** These entries, ending at another one of their term. */
    public EntryRange upTo(LogPosition end) {
        return new EntryRange(partition, after, end);
    }
}
