package io.quorate.storage.store;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.log.Space;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * The digest of a replica's content: the first 64 bits of SHA-256 over all key-record pairs in order, with a four-byte
 * length before each key and each record. Not thread-safe.
 *
 * <p>Each space after the client keys is preceded by a pair of an empty key and the one-byte space code. Records are
 * encoded by {@link io.quorate.core.wire.RecordCodecV1} in every store. Workers of different releases compare digests,
 * so this definition must never change.
 */
public final class ContentDigest {
    private final MessageDigest sha256 = Checksums.sha256();
    private final ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
    private Space current = Space.KEYS;

    /** Pairs must be added in ascending order of space and key. */
    public void add(Space space, Bytes key, Bytes encodedRecord) {
        add(space, key.asBuffer(), encodedRecord.asBuffer());
    }

    public void add(Space space, ByteBuffer key, ByteBuffer encodedRecord) {
        if (space != current) {
            current = space;
            add(ByteBuffer.allocate(0));
            add(ByteBuffer.wrap(new byte[] {(byte) space.code()}));
        }
        add(key);
        add(encodedRecord);
    }

    /** Returns the digest and resets it. */
    public long value() {
        current = Space.KEYS;
        return ByteBuffer.wrap(sha256.digest()).getLong();
    }

    private void add(ByteBuffer bytes) {
        sha256.update(length.clear().putInt(bytes.remaining()).flip());
        sha256.update(bytes);
    }
}
