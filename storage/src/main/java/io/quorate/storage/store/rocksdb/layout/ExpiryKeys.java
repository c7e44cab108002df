package io.quorate.storage.store.rocksdb.layout;

import io.quorate.api.Bytes;
import io.quorate.core.log.Space;
import io.quorate.core.port.Expiries.Due;
import io.quorate.core.wire.MalformedException;
import java.nio.ByteBuffer;

/**
 * Version 1 of the keys in the expiry column family: partition (4 bytes), key generation (4), expiry time (8, with the
 * sign bit flipped so that it sorts bytewise), space code (1), record key. Integers are big-endian.
 *
 * <p>The keys lie between {@link DataKeys#begin} and {@link DataKeys#end}.
 */
public final class ExpiryKeys {
    private static final int PREFIX_BYTES = DataKeys.PREFIX_BYTES + Long.BYTES + 1;

    private ExpiryKeys() {}

    /** Returns the lower bound of the keys that expire at this time or later. */
    public static byte[] first(int partition, int keyGeneration, long expiresMillis) {
        return ByteBuffer.allocate(DataKeys.PREFIX_BYTES + Long.BYTES)
                .putInt(partition)
                .putInt(keyGeneration)
                .putLong(expiresMillis ^ Long.MIN_VALUE)
                .array();
    }

    public static byte[] of(int partition, int keyGeneration, Due due) {
        byte[] encoded = new byte[PREFIX_BYTES + due.key().length()];
        ByteBuffer.wrap(encoded)
                .putInt(partition)
                .putInt(keyGeneration)
                .putLong(due.expiresMillis() ^ Long.MIN_VALUE)
                .put((byte) due.space().code());
        due.key().copyTo(encoded, PREFIX_BYTES);
        return encoded;
    }

    /** Decodes a key; throws {@link MalformedException}. */
    public static Due due(byte[] encoded) {
        if (encoded.length < PREFIX_BYTES) {
            throw new MalformedException("truncated key of " + encoded.length + " bytes in the expiry column family");
        }
        ByteBuffer from = ByteBuffer.wrap(encoded).position(DataKeys.PREFIX_BYTES);
        long expiresMillis = from.getLong() ^ Long.MIN_VALUE;
        Space space = space(from.get());
        return new Due(space, Bytes.copyOf(encoded, PREFIX_BYTES, encoded.length - PREFIX_BYTES), expiresMillis);
    }

    private static Space space(int code) {
        for (Space space : Space.values()) {
            if (space.code() == code) {
                return space;
            }
        }
        throw new MalformedException("unknown space " + code + " in the expiry column family");
    }
}
