package io.quorate.storage.store.rocksdb.layout;

import io.quorate.api.Bytes;
import io.quorate.core.log.Space;
import java.nio.ByteBuffer;

/**
 * Version 1 of the keys in the record column families: partition (4 bytes), key generation (4), record key. Integers
 * are big-endian.
 */
public final class DataKeys {
    public static final int PREFIX_BYTES = 2 * Integer.BYTES;

    private DataKeys() {}

    /**
     * Returns the key generation of a space's records. Pages share the column family of the keys, because earlier releases
     * cannot open a database with another one, and have the sign bit set.
     */
    public static int generation(Space space, int keyGeneration) {
        return space == Space.PAGES ? keyGeneration | Integer.MIN_VALUE : keyGeneration;
    }

    public static byte[] of(int partition, int keyGeneration, Bytes key) {
        byte[] encoded = new byte[PREFIX_BYTES + key.length()];
        put(ByteBuffer.wrap(encoded), partition, keyGeneration, key);
        return encoded;
    }

    public static void put(ByteBuffer target, int partition, int keyGeneration, Bytes key) {
        key.putTo(target.putInt(partition).putInt(keyGeneration));
    }

    /** The inclusive lower bound of a key generation. */
    public static byte[] begin(int partition, int keyGeneration) {
        return of(partition, keyGeneration, Bytes.EMPTY);
    }

    /** The exclusive upper bound of a key generation. */
    public static byte[] end(int partition, int keyGeneration) {
        return begin(partition, Math.addExact(keyGeneration, 1));
    }

    public static int partition(byte[] encoded) {
        return ByteBuffer.wrap(encoded).getInt();
    }

    /** Strips the prefix. */
    public static Bytes recordKey(byte[] encoded) {
        return Bytes.copyOf(encoded, PREFIX_BYTES, encoded.length - PREFIX_BYTES);
    }
}
