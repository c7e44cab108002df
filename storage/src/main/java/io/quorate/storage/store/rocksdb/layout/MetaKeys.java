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
        return key(FORMAT);
    }

    public static byte[] replica(int partition) {
        return key(REPLICA, partition);
    }

    public static byte[] counts(int partition) {
        return key(COUNTS, partition);
    }

    public static byte[] unreferenced(int partition, int keyGeneration) {
        return key(UNREFERENCED, partition, keyGeneration);
    }

    private static byte[] key(byte kind, int... numbers) {
        ByteBuffer key = ByteBuffer.allocate(1 + numbers.length * Integer.BYTES);
        key.put(kind).asIntBuffer().put(numbers);
        return key.array();
    }
}
