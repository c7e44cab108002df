package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Revision;
import io.quorate.api.Session;
import io.quorate.api.SessionSequence;
import io.quorate.api.WriteName;
import java.nio.ByteBuffer;

/**
 * The keys of {@link Space#IDEMPOTENCY}. The ID of an idempotency key is its 16-byte digest. The ID of a session has 17
 * bytes: {@code 'S'}, then the term and index at which the session was opened.
 */
public final class IdempotencyIds {
    private static final byte SESSION = 'S';

    private static final int SESSION_BYTES = 1 + 2 * Long.BYTES;

    public static final int MAX_BYTES = SESSION_BYTES;

    private IdempotencyIds() {}

    /** Returns the ID under which the outcome of the write is stored. */
    public static Bytes of(WriteName name) {
        return switch (name) {
            case IdempotencyKey key -> key.id();
            case SessionSequence sequence -> ofSession(sequence.session().opened());
        };
    }

    public static Bytes ofSession(Revision opened) {
        return Bytes.wrap(ByteBuffer.allocate(SESSION_BYTES)
                .put(SESSION)
                .putLong(opened.term())
                .putLong(opened.index())
                .array());
    }

    /** Whether this is the ID of a {@link Session}. */
    public static boolean isOfSession(Bytes id) {
        return id.length() == SESSION_BYTES && id.at(0) == SESSION;
    }

    public static boolean isValid(Bytes id) {
        return id.length() == IdempotencyKey.ID_BYTES || isOfSession(id);
    }
}
