package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Revision;
import io.quorate.api.Session;
import io.quorate.api.SessionSequence;
import io.quorate.api.WriteName;
import java.nio.ByteBuffer;

/**
 * The ids in {@link Space#IDEMPOTENCY}. The id of an idempotency key is its digest, of 16 bytes. The id of a session is
 * {@code 'S'}, followed by the term and index at which it was opened, together 17 bytes.
 */
public final class IdempotencyIds {
    private static final byte SESSION = 'S';

    /** The length of a session's id, in bytes. */
    private static final int SESSION_BYTES = 1 + 2 * Long.BYTES;

    /** The length of the longest id, in bytes. */
    public static final int MAX_BYTES = SESSION_BYTES;

    private IdempotencyIds() {}

    /** The id under which the outcome of a write with this name is remembered. */
    public static Bytes of(WriteName name) {
        return switch (name) {
            case IdempotencyKey key -> key.id();
            case SessionSequence sequence -> ofSession(sequence.session().opened());
        };
    }

    /** The id of the session that was opened at this revision. */
    public static Bytes ofSession(Revision opened) {
        return Bytes.wrap(ByteBuffer.allocate(SESSION_BYTES)
                .put(SESSION)
                .putLong(opened.term())
                .putLong(opened.index())
                .array());
    }

    /** Whether this is the id of a {@link Session}. */
    public static boolean isOfSession(Bytes id) {
        return id.length() == SESSION_BYTES && id.at(0) == SESSION;
    }

    /** Whether this is an id of either kind. */
    public static boolean isValid(Bytes id) {
        return id.length() == IdempotencyKey.ID_BYTES || isOfSession(id);
    }
}
