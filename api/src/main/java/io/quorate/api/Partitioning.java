package io.quorate.api;

import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Maps keys to partitions with a {@link Partitioner}.
 *
 * <p>If the key has a hash tag, the non-empty text between its first <code>{</code> and the next <code>}</code>, only
 * the tag is hashed, so that related keys share a partition. Not thread-safe: use one instance per thread.
 */
public final class Partitioning {
    /** The number of hash slots of Redis Cluster. */
    public static final int SLOTS = 16_384;

    private static final int CRC16_POLYNOMIAL = 0x1021;
    private static final int[] CRC16_OF_BYTE =
            IntStream.range(0, 256).map(Partitioning::crc16).toArray();

    private final int partitions;
    private final Partitioner partitioner;
    private final MessageDigest sha256;
    private final ByteBuffer digest;
    /** A one-entry cache, because a request looks up its key several times in a row, and related keys share a hash tag. */
    private Bytes lastInput = Bytes.EMPTY;

    private int lastPartition;

    /**
     * Uses {@link Partitioner#SHA256}.
     *
     * @param partitions a power of two from 1 to {@link Limits#MAX_PARTITIONS}
     */
    public Partitioning(int partitions) {
        this(partitions, Partitioner.SHA256);
    }

    /**
     * @param partitions a power of two from 1 to {@link Limits#MAX_PARTITIONS}
     */
    public Partitioning(int partitions, Partitioner partitioner) {
        if (!isValid(partitions)) {
            throw new IllegalArgumentException("PARTITIONS must be a power of two from 1 to " + Limits.MAX_PARTITIONS);
        }
        this.partitions = partitions;
        this.partitioner = Objects.requireNonNull(partitioner);
        this.sha256 = Sha256.digest();
        this.digest = ByteBuffer.allocate(sha256.getDigestLength());
        this.lastPartition = hash(lastInput);
    }

    /** Whether this is a valid number of partitions. */
    public static boolean isValid(int partitions) {
        return partitions >= 1 && partitions <= Limits.MAX_PARTITIONS && Integer.bitCount(partitions) == 1;
    }

    /** The number of partitions. */
    public int partitions() {
        return partitions;
    }

    /** The hash function. */
    public Partitioner partitioner() {
        return partitioner;
    }

    /**
     * Returns the key's hash slot in Redis Cluster, from 0 to 16,383: the CRC16 (XMODEM) of the key or of its hash tag,
     * modulo {@link #SLOTS}. Thread-safe.
     */
    public static int slot(Bytes key) {
        return slotOfInput(hashInput(key));
    }

    private static int slotOfInput(Bytes input) {
        int crc = 0;
        for (int i = 0; i < input.length(); i++) {
            crc = (crc << 8) ^ CRC16_OF_BYTE[((crc >> 8) ^ input.at(i)) & 0xFF];
        }
        return crc & (SLOTS - 1);
    }

    private static int crc16(int octet) {
        int crc = octet << 8;
        for (int bit = 0; bit < Byte.SIZE; bit++) {
            crc = (crc << 1) ^ ((crc & 0x8000) == 0 ? 0 : CRC16_POLYNOMIAL);
        }
        return crc & 0xFFFF;
    }

    /** Returns the key's partition, from 0. */
    public int of(Bytes key) {
        Bytes input = hashInput(key);
        if (!input.equals(lastInput)) {
            lastPartition = hash(input);
            lastInput = input;
        }
        return lastPartition;
    }

    private int hash(Bytes input) {
        if (partitioner == Partitioner.CRC16) {
            return slotOfInput(input) * partitions / SLOTS;
        }
        input.addTo(sha256);
        try {
            sha256.digest(digest.array(), 0, digest.capacity());
        } catch (DigestException e) {
            throw new IllegalStateException("the buffer has the length of a digest", e);
        }
        return (int) Long.remainderUnsigned(digest.getLong(0), partitions);
    }

    /** Returns the partition of all keys with this prefix, if the prefix contains a complete hash tag. */
    public OptionalInt ofAll(Bytes prefix) {
        return hasHashTag(prefix) ? OptionalInt.of(of(prefix)) : OptionalInt.empty();
    }

    /** Whether a key or prefix contains a complete hash tag. */
    public static boolean hasHashTag(Bytes prefix) {
        return hashInput(prefix).length() < prefix.length();
    }

    private static Bytes hashInput(Bytes key) {
        int open = indexOf(key, '{', 0);
        if (open < 0) {
            return key;
        }
        int close = indexOf(key, '}', open + 1);
        return close > open + 1 ? key.view(open + 1, close) : key;
    }

    private static int indexOf(Bytes key, char character, int from) {
        for (int i = from; i < key.length(); i++) {
            if (key.at(i) == character) {
                return i;
            }
        }
        return -1;
    }
}
