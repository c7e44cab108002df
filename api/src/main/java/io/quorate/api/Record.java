package io.quorate.api;

import java.time.Instant;
import java.util.Optional;

/**
 * One version of a key, as stored on every replica. In responses to clients, log times are converted to wall-clock
 * times.
 *
 * @param value the content
 * @param revision the log entry that wrote it
 * @param modifiedMillis the log time of the write, in Unix milliseconds; for a mirrored or imported record, the write
 *     time at the origin, if known
 * @param expiresMillis the log time at which it expires, or {@link #NEVER}
 * @param origin the cluster or import in which the value originated; empty for this cluster
 */
public record Record(Value value, Revision revision, long modifiedMillis, long expiresMillis, String origin) {
    /** The expiry of a record that does not expire. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int MAX_CHARACTER_BYTES = 3;

    /** Returns a version that was written in this cluster. */
    public static Record of(Value value, Revision revision, long modifiedMillis, long expiresMillis) {
        return new Record(value, revision, modifiedMillis, expiresMillis, "");
    }

    /** Returns a copy with another value. */
    public Record withValue(Value other) {
        return new Record(other, revision, modifiedMillis, expiresMillis, origin);
    }

    /** Returns a copy with other times, in Unix milliseconds. */
    public Record withTimes(long modified, long expires) {
        return new Record(value, revision, modified, expires, origin);
    }

    /** Returns a copy with another origin. */
    public Record withOrigin(String other) {
        return new Record(value, revision, modifiedMillis, expiresMillis, other);
    }

    /** An upper bound on the size of the value, content type and origin in a response, in bytes. */
    public long bytes() {
        return (long) value.bytes().length()
                + value.contentType().length()
                + (long) MAX_CHARACTER_BYTES * origin.length();
    }

    /** Whether the record has expired at the given log time. */
    public boolean expiredAt(long logTimeMillis) {
        return logTimeMillis >= expiresMillis;
    }

    /** Returns the time of the write. */
    public Instant modifiedAt() {
        return Instant.ofEpochMilli(modifiedMillis);
    }

    /** Returns the expiry time; empty without a TTL. */
    public Optional<Instant> expiresAt() {
        return expiresMillis == NEVER ? Optional.empty() : Optional.of(Instant.ofEpochMilli(expiresMillis));
    }
}
