package io.quorate.api;

/**
 * Identifies an idempotent write by its sequence number in a session.
 *
 * @param sequence the sequence number, from 1; unique within the session
 * @param lowest the lowest sequence number for which the client still awaits a response, 1 to {@code sequence}. The
 *     outcomes of earlier writes are discarded, and those writes are never executed again
 * @param fingerprint a hash of the whole write
 */
public record SessionSequence(Session session, long sequence, long lowest, long fingerprint) implements WriteName {
    /** The maximum size of the window from {@code lowest} to {@code sequence}; each write stores the window again. */
    public static final int MAX_OPEN = 256;

    public SessionSequence {
        if (!isValid(sequence, lowest)) {
            throw new IllegalArgumentException(
                    "invalid sequence number " + sequence + " for lowest outstanding number " + lowest);
        }
    }

    /** Whether the two numbers form a valid window. */
    public static boolean isValid(long sequence, long lowest) {
        return lowest >= 1 && lowest <= sequence && sequence - lowest < MAX_OPEN;
    }

    /** Identifies the write with this encoded content. */
    public static SessionSequence of(Session session, long sequence, long lowest, Bytes content) {
        return new SessionSequence(session, sequence, lowest, Sha256.fingerprint(content));
    }
}
