package io.quorate.server.store.rocksdb;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;

/** Version 1 of the keys of the families of records: partition (4 bytes), key generation (4), the record's key. */
final class DataKeys {
    static final int PREFIX_BYTES = 2 * Integer.BYTES;

    private DataKeys() {}

    static byte[] of(int partition, int keyGeneration, Bytes key) {
        byte[] encoded = new byte[PREFIX_BYTES + key.length()];
        ByteBuffer.wrap(encoded).putInt(partition).putInt(keyGeneration);
        key.copyTo(encoded, PREFIX_BYTES);
        return encoded;
    }

    /** A lower bound of the keys of a generation. */
    static byte[] begin(int partition, int keyGeneration) {
        return of(partition, keyGeneration, Bytes.EMPTY);
    }

    /** An upper bound of the keys of a generation, which none of the next is below. */
    static byte[] end(int partition, int keyGeneration) {
        return begin(partition, Math.addExact(keyGeneration, 1));
    }

    /** The partition that a key belongs to. */
    static int partition(byte[] encoded) {
        return ByteBuffer.wrap(encoded).getInt();
    }

    /** The record's key, without what stands before it. */
    static Bytes recordKey(byte[] encoded) {
        return Bytes.copyOf(encoded, PREFIX_BYTES, encoded.length - PREFIX_BYTES);
    }
}
