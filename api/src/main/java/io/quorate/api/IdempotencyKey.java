package io.quorate.api;

import java.security.MessageDigest;

/**
 * Identifies an idempotent write by a client-chosen string. The cluster retains the outcome for a limited time, whether
 * or not the client received it.
 *
 * @param id 16 bytes derived from the client's string and the written key
 * @param fingerprint a hash of the whole write; reusing an id with a different fingerprint is a client error
 */
public record IdempotencyKey(Bytes id, long fingerprint) implements WriteName {
    /** The maximum length of the client's string, in characters. */
    public static final int MAX_CHARS = 255;

    /** The length of an id, in bytes. */
    public static final int ID_BYTES = 16;

    public IdempotencyKey {
        if (id.length() != ID_BYTES) {
            throw new IllegalArgumentException("invalid id length: " + id.length() + " bytes");
        }
    }

    /**
     * Derives the idempotency key of a write.
     *
     * @param key the written key, which scopes the text: the same text on another key identifies another write
     * @param text the client's string, 1 to {@link #MAX_CHARS} characters
     * @param content the encoded write
     */
    public static IdempotencyKey of(Bytes key, String text, Bytes content) {
        if (text.isEmpty() || text.length() > MAX_CHARS) {
            throw new IllegalArgumentException("an idempotency key must have 1 to " + MAX_CHARS + " characters");
        }
        MessageDigest sha256 = Sha256.digest();
        Bytes.utf8(text).addTo(sha256);
        sha256.update((byte) 0);
        key.addTo(sha256);
        Bytes id = Bytes.wrap(sha256.digest()).slice(0, ID_BYTES);
        return new IdempotencyKey(id, Sha256.fingerprint(content));
    }
}
