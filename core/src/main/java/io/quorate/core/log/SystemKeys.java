package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Revision;
import io.quorate.api.Session;
import io.quorate.api.SessionSequence;
import io.quorate.api.WriteName;
import java.nio.ByteBuffer;

/**
 * The keys of {@link Space#SYSTEM}. The ID of an idempotency key is its 16-byte digest. The ID of a session has 17
 * bytes: {@code 'S'}, then the term and index at which the session was opened. So has the ID of a retry record:
 * {@code 'G'}, the gateway in eight bytes, and the retry session and the first atomic command in four
 * each. The ID of a transaction's record is {@code 'T'} and its row in four bytes. That of a staged
 * part is {@code 'P'} and its number in four bytes.
 */
public final class SystemKeys {
    private static final byte SESSION = 'S';
    private static final byte RETRY = 'G';
    private static final byte TRANSACTION = 'T';
    private static final byte PART = 'P';
    private static final int NUMBERED_BYTES = 1 + Integer.BYTES;

    private static final int SESSION_BYTES = 1 + 2 * Long.BYTES;

    public static final int MAX_BYTES = SESSION_BYTES;

    /** The ID of the setting for keyspace notifications. */
    public static final Bytes NOTIFICATIONS = Bytes.utf8("notify-keyspace-e");

    /** The ID of the {@link StagedParts}. */
    public static final Bytes STAGED = ofPart(-1);

    /** The ID of the set of Redis databases that refuse writes. */
    public static final Bytes READ_ONLY = numbered((byte) 'R', 0);

    private SystemKeys() {}

    /** Returns the ID under which the outcome of the write is stored. */
    public static Bytes of(WriteName writeId) {
        return switch (writeId) {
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
    public static boolean isSessionId(Bytes id) {
        return id.length() == SESSION_BYTES && id.at(0) == SESSION;
    }

    public static Bytes ofRetry(long gateway, int session, int firstCommand) {
        return Bytes.wrap(ByteBuffer.allocate(MAX_BYTES)
                .put(RETRY)
                .putLong(gateway)
                .putInt(session)
                .putInt(firstCommand)
                .array());
    }

    /** Returns the ID of an intent or a decision. */
    public static Bytes ofTransaction(int row) {
        return numbered(TRANSACTION, row);
    }

    public static Bytes ofPart(int number) {
        return numbered(PART, number);
    }

    /** Whether this is the ID of a staged part, or {@link #STAGED}. */
    public static boolean isStagingId(Bytes id) {
        return id.length() == NUMBERED_BYTES && id.at(0) == PART;
    }

    private static Bytes numbered(byte kind, int number) {
        return Bytes.wrap(
                ByteBuffer.allocate(NUMBERED_BYTES).put(kind).putInt(number).array());
    }

    public static boolean isTransactionId(Bytes id) {
        return id.length() == NUMBERED_BYTES && id.at(0) == TRANSACTION;
    }

    public static int transactionRow(Bytes id) {
        return id.at(1) << 24 | (id.at(2) & 0xFF) << 16 | (id.at(3) & 0xFF) << 8 | (id.at(4) & 0xFF);
    }

    public static boolean isRetryId(Bytes id) {
        return id.length() == MAX_BYTES && id.at(0) == RETRY;
    }

    /**
     * Whether the record counts toward a partition's limit of idempotency keys and sessions. Retry records do not: their
     * number is limited by the gateways, and Redis clients must not exhaust the limit for other clients.
     */
    public static boolean isCounted(Space space, Bytes id) {
        return space == Space.SYSTEM && !isRetryId(id) && id.length() != NUMBERED_BYTES;
    }

    public static boolean isValid(Bytes id) {
        return id.length() == IdempotencyKey.ID_BYTES
                || isSessionId(id)
                || isRetryId(id)
                || isTransactionId(id)
                || isStagingId(id)
                || id.equals(NOTIFICATIONS)
                || id.equals(READ_ONLY);
    }
}
