package io.quorate.core.key;

import io.quorate.api.Bytes;

/**
 * Stored keys of more than {@link #SHORT_BYTES}, which exist from feature level 8 (ADR 143). A limit on a number of keys
 * counts each with its {@link #weight}, so that it also limits their bytes.
 */
public final class LongKeys {
    /** The longest key that release 0.6.0 can read, in a file or in a message. */
    public static final int SHORT_BYTES = 4_096;

    private LongKeys() {}

    public static boolean isLong(Bytes key) {
        return key.length() > SHORT_BYTES;
    }

    /** Returns the number of short keys that a key stands for. */
    public static int weight(Bytes key) {
        return 1 + (key.length() - 1) / SHORT_BYTES;
    }
}
