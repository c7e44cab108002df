package io.quorate.api;

import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;
import java.util.OptionalInt;

/**
 * Maps keys to partitions: the first eight bytes of the key's SHA-256, unsigned, modulo the number of partitions.
 *
 * <p>If the key has a hash tag, the non-empty text between its first <code>{</code> and the next <code>}</code>, only
 * the tag is hashed, so that related keys share a partition. Not thread-safe: use one instance per thread.
 */
public final class Partitioning {
    private final int partitions;
    private final MessageDigest sha256;
    private final ByteBuffer digest;
    /** A one-entry cache, because a request looks up its key several times in a row. */
    private Bytes lastKey = Bytes.EMPTY;

    private int lastPartition;

    /**
     * @param partitions a power of two from 1 to {@link Limits#MAX_PARTITIONS}
     */
    public Partitioning(int partitions) {
        if (!isValid(partitions)) {
            throw new IllegalArgumentException("PARTITIONS must be a power of two from 1 to " + Limits.MAX_PARTITIONS);
        }
        this.partitions = partitions;
        this.sha256 = Sha256.digest();
        this.digest = ByteBuffer.allocate(sha256.getDigestLength());
        this.lastPartition = hash(lastKey);
    }

    /** Whether this is a valid number of partitions. */
    public static boolean isValid(int partitions) {
        return partitions >= 1 && partitions <= Limits.MAX_PARTITIONS && Integer.bitCount(partitions) == 1;
    }

    /** The number of partitions. */
    public int partitions() {
        return partitions;
    }

    /** Returns the key's partition, from 0. */
    public int of(Bytes key) {
        if (!key.equals(lastKey)) {
            lastPartition = hash(key);
            lastKey = key;
        }
        return lastPartition;
    }

    private int hash(Bytes key) {
        hashInput(key).addTo(sha256);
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
