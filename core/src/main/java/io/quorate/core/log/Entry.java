package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a partition's log.
 *
 * <p>An entry may cache its encoding, because the disk and all followers receive the same bytes. The cache does not
 * affect equality. Thread-safe.
 */
public final class Entry {
    /**
     * Describes changes that only set or delete keys, pages and retry records. A replica applies them from the encoding.
     *
     * @param start the position of the first change, from the start of the encoding
     * @param dataBytes the size of their keys and values
     */
    public record Plain(int start, int count, int dataBytes, Function<Bytes, List<Change>> decoder) {}

    private final LogPosition position;
    private final long previousTerm;
    private final long logTimeMillis;
    private final ClockOffset clockOffset;
    private final long commitIndex;
    private @Nullable Plain plain;
    private @Nullable List<Change> changes;
    private @Nullable Bytes encoding;

    /**
     * @param term the term of the leader that created the entry
     * @param index the position in the log, from 1 without gaps
     * @param previousTerm the term of the preceding entry; 0 for the first
     * @param logTimeMillis milliseconds since the Unix epoch; never less than in the preceding entry
     * @param clockOffset log time minus the leader's wall clock
     * @param commitIndex the leader's commit index when it created the entry
     * @param changes in the order in which they are applied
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

    public Entry(long term, long index, long previousTerm, long logTimeMillis, long commitIndex, List<Change> changes) {
        this(term, index, previousTerm, logTimeMillis, ClockOffset.NONE, commitIndex, changes);
    }

    /** Creates an entry whose changes are decoded on demand, from the {@linkplain #cacheEncoding encoding}. */
    public Entry(
            long term,
            long index,
            long previousTerm,
            long logTimeMillis,
            ClockOffset clockOffset,
            long commitIndex,
            Plain plain) {
        this(term, index, previousTerm, logTimeMillis, clockOffset, commitIndex, List.of());
        this.plain = plain;
        this.changes = null;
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
        List<Change> decoded = changes;
        if (decoded == null) {
            decoded = Objects.requireNonNull(plain).decoder().apply(Objects.requireNonNull(encoding));
            changes = decoded;
        }
        return decoded;
    }

    /** Null unless the entry has a cached encoding with only plain changes. */
    public @Nullable Plain plain() {
        return plain;
    }

    public LogPosition position() {
        return position;
    }

    /** Returns the cached encoding, or null if there is none. */
    public @Nullable Bytes encoding() {
        return encoding;
    }

    /** Call it before the entry is shared. */
    public void cacheEncoding(Bytes encoded, @Nullable Plain ofEncoding) {
        encoding = encoded;
        plain = ofEncoding;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Entry entry
                && position.equals(entry.position)
                && previousTerm == entry.previousTerm
                && logTimeMillis == entry.logTimeMillis
                && clockOffset.equals(entry.clockOffset)
                && commitIndex == entry.commitIndex
                && changes().equals(entry.changes());
    }

    @Override
    public int hashCode() {
        return Objects.hash(position, previousTerm, logTimeMillis, clockOffset, commitIndex, changes());
    }

    @Override
    public String toString() {
        return "Entry[term=" + term() + ", index=" + index() + ", previousTerm=" + previousTerm + ", logTimeMillis="
                + logTimeMillis + (clockOffset.isNone() ? "" : ", " + clockOffset) + ", commitIndex=" + commitIndex
                + ", changes=" + changes() + "]";
    }
}
