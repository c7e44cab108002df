package io.quorate.core.wire;

/**
 * The limits of what an encoding may hold. A writer refuses more as a bug of the caller; a reader refuses it as damage,
 * before it allocates anything.
 */
public final class WireLimits {
    /** The length of the longest encoding, in bytes; also of the largest piece of a snapshot. */
    public static final int MAX_ENCODED_BYTES = 64 << 20;

    /** The length of the longest value that MAX_VALUE_BYTES can be set to allow. An encoding has room for several. */
    public static final int MAX_VALUE_BYTES = 16 << 20;

    /** The length of the longest id, role, address or origin, in bytes of UTF-8. */
    public static final int MAX_NAME_BYTES = 1_024;

    /** The length of the longest sentence for a person, in bytes of UTF-8. */
    public static final int MAX_TEXT_BYTES = 65_535;

    /** The most changes in an entry. */
    public static final int MAX_CHANGES = 1 << 20;

    /** The most entries in an append. */
    public static final int MAX_ENTRIES = 65_536;

    /** The most orders, answers, requests or replies in one message. */
    public static final int MAX_BATCH = 65_536;

    /** The most learners of a partition. */
    public static final int MAX_LEARNERS = 64;

    /** The most workers in a map. */
    public static final int MAX_WORKERS = 4_096;

    private WireLimits() {}
}
