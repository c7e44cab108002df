package io.quorate.core.replica.evaluation;

import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;

/** Limits the replies in a retry record, which must fit into an entry. */
public final class StoredReplies {

    public static final long MAX_BYTES = (1 << 20) + (64 << 10);

    private static final Reply NOT_STORED =
            Errors.failure("UNKNOWN the command was applied, but its reply was too large to be stored for a retry");

    private StoredReplies() {}

    public static Reply of(Reply reply) {
        return Reply.size(reply) > MAX_BYTES ? NOT_STORED : reply;
    }
}
