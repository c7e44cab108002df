package io.quorate.storage.store.rocksdb.layout;

import java.nio.ByteBuffer;

/**
 * Version 1 of the keys in the meta column family. Integers are big-endian; sizes are in bytes.
 * <pre>
 * key                                    value
 * 0                                      the {@code StoreFormat} record
 * 1, partition (4)                       the replica's meta record
 * 2, partition (4), key generation (4)   empty; marks staged or replaced keys, which no replica owns
 * 3, partition (4)                       the replica's key counts
 * </pre>
 */
public final class MetaKeys {
    static final byte FORMAT = 0;
    public static final byte REPLICA = 1;
    public static final byte UNREFERENCED = 2;
    static final byte COUNTS = 3;

    private MetaKeys() {}

    public static byte[] format() {
        return new byte[] {FORMAT};
    }

    public static byte[] replica(int partition) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(REPLICA)
                .putInt(partition)
                .array();
    }

    public static byte[] counts(int partition) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(COUNTS)
                .putInt(partition)
                .array();
    }

    public static byte[] unreferenced(int partition, int keyGeneration) {
        return ByteBuffer.allocate(1 + 2 * Integer.BYTES)
                .put(UNREFERENCED)
                .putInt(partition)
                .putInt(keyGeneration)
                .array();
    }
}
