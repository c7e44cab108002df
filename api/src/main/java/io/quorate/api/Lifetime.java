package io.quorate.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A key's expiry policy (TTL), measured in log time. */
public sealed interface Lifetime {
    /** The maximum TTL, in milliseconds: 100 years. */
    long MAX_MILLIS = 36_525L * 24 * 60 * 60 * 1_000;

    /**
     * Returns the expiry time of a new record.
     *
     * @param logTimeMillis the log time of the entry that writes the record
     * @param current the record that it replaces
     * @return a log time, or {@link Record#NEVER}
     */
    long expiresMillis(long logTimeMillis, Optional<Record> current);

    /** The key does not expire. */
    record Forever() implements Lifetime {
        @Override
        public long expiresMillis(long logTimeMillis, Optional<Record> current) {
            return Record.NEVER;
        }
    }

    /** The key keeps the expiry time of the replaced version. */
    record Keep() implements Lifetime {
        @Override
        public long expiresMillis(long logTimeMillis, Optional<Record> current) {
            return current.map(Record::expiresMillis).orElse(Record.NEVER);
        }
    }

    /**
     * The key expires this long after the write.
     *
     * @param millis 1 to {@link #MAX_MILLIS}
     */
    record For(long millis) implements Lifetime {
        public For {
            if (millis < 1 || millis > MAX_MILLIS) {
                throw new IllegalArgumentException("TTL out of range: " + millis + " ms");
            }
        }

        @Override
        public long expiresMillis(long logTimeMillis, Optional<Record> current) {
            return logTimeMillis + millis;
        }
    }

    /**
     * The key expires at an absolute time; a time in the past deletes it immediately.
     *
     * @param unixMillis Unix milliseconds, at least 0 and less than {@link Record#NEVER}
     */
    record Until(long unixMillis) implements Lifetime {
        public Until {
            if (unixMillis < 0 || unixMillis == Record.NEVER) {
                throw new IllegalArgumentException("expiry time out of range: " + unixMillis);
            }
        }

        @Override
        public long expiresMillis(long logTimeMillis, Optional<Record> current) {
            return unixMillis;
        }
    }

    /** No expiry. */
    Lifetime FOREVER = new Forever();

    /**
     * Returns a TTL that starts at the write.
     *
     * @param timeToLive 1 ms to 100 years, truncated to milliseconds
     */
    static Lifetime of(Duration timeToLive) {
        return new For(timeToLive.toMillis());
    }

    /** Returns an absolute expiry time, truncated to milliseconds. */
    static Lifetime until(Instant time) {
        return new Until(time.toEpochMilli());
    }
}
