package io.quorate.benchmarks.wire;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;

/** The command that a {@link RedisCodec} sends for a write. */
public enum RedisWrite {
    SET("+"),
    /** {@code EVALSHA} of {@link #LIMITER_SCRIPT}. */
    LIMITER("*::"),
    /** A transaction that moves one unit between two keys of different partitions. */
    TRANSFER("+++*::"),
    /** Gives a member of one sorted set a random score. */
    ZADD(":"),
    MSET("+"),
    /** A read, which takes the place of the write. */
    MGET("*" + "$".repeat(RedisWrite.KEYS_PER_COMMAND));

    /** The keys of {@link #MSET} and {@link #MGET}. */
    static final int KEYS_PER_COMMAND = 10;

    /** A fixed-window rate limiter. It returns the number of requests in the window and the time that remains. */
    static final String LIMITER_SCRIPT = """
            local count = redis.call('INCR', KEYS[1])
            if count == 1 then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end
            return {count, redis.call('PTTL', KEYS[1])}
            """;

    private final String replyTypes;

    RedisWrite(String replyTypes) {
        this.replyTypes = replyTypes;
    }

    /** Returns the first character of each line of a successful reply. */
    String replyTypes() {
        return replyTypes;
    }

    /** Returns the name under which a server caches {@link #LIMITER_SCRIPT}. */
    static String limiterDigest() {
        return Checksums.sha1Hex(Bytes.utf8(LIMITER_SCRIPT));
    }
}
