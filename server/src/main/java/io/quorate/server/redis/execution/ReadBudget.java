package io.quorate.server.redis.execution;

import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.Reply;

/** Limits how many bytes of values one command reads. Not thread-safe. */
public final class ReadBudget {
    /** The budget of a command or transaction; the value that exceeds it is still read. */
    static final long MAX_BYTES = 16L << 20;

    private long left = MAX_BYTES;

    /** Returns false if the budget was already exhausted. */
    boolean consume(long bytes) {
        boolean there = left > 0;
        left -= bytes;
        return there;
    }

    void release(long bytes) {
        left += bytes;
    }

    static Reply.Failure exceeded() {
        return Errors.failure("ERR the values have together more than " + MAX_BYTES + " bytes: read fewer at a time");
    }
}
