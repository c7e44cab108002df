package io.quorate.api;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client's sequence of numbered writes to one partition. The cluster retains only the outcomes that the client has
 * not yet received. An idle session expires.
 *
 * @param partition the session's partition, from 0
 * @param opened the revision of the log entry that opened it
 */
public record Session(int partition, Revision opened) {
    /** A session expires after this many milliseconds of log time without a write. */
    public static final long IDLE_MILLIS = 60_000;

    private static final Pattern TEXT = Pattern.compile("(\\d{1,5})-(\\d{1,18}-\\d{1,18})");

    public Session {
        if (partition < 0 || partition >= Limits.MAX_PARTITIONS) {
            throw new IllegalArgumentException("session partition out of range: " + partition);
        }
    }

    /** Parses {@code <partition>-<term>-<index>}; empty if the text is malformed. */
    public static Optional<Session> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(1)) >= Limits.MAX_PARTITIONS) {
            return Optional.empty();
        }
        int partition = Integer.parseInt(parts.group(1));
        return Revision.parse(parts.group(2)).map(opened -> new Session(partition, opened));
    }

    /** The session id used by clients: {@code <partition>-<term>-<index>}. */
    @Override
    public String toString() {
        return partition + "-" + opened;
    }
}
