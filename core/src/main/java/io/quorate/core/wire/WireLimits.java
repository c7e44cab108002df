package io.quorate.core.wire;

/**
 * Size limits of encodings. A writer treats an excess as a bug in the caller. A reader treats it as corruption, and
 * rejects it before allocating memory.
 */
public final class WireLimits {
    /** The maximum length of a message that is sent in fragments. */
    public static final int MAX_FRAGMENTED_BYTES = Integer.MAX_VALUE;

    /** The maximum length of any other encoding, including a snapshot chunk. */
    public static final int MAX_ENCODED_BYTES = 64 << 20;

    /** The upper limit of the MAX_VALUE_BYTES setting. An encoding can hold several such values. */
    public static final int MAX_VALUE_BYTES = 16 << 20;

    /** The maximum length of an ID, role, address or origin, in UTF-8 bytes. */
    public static final int MAX_NAME_BYTES = 1_024;

    /** The maximum length of free text, such as an error message, in UTF-8 bytes. */
    public static final int MAX_TEXT_BYTES = 65_535;

    /** The maximum number of changes in an entry. */
    public static final int MAX_CHANGES = 1 << 20;

    /** The maximum number of entries in an append. */
    public static final int MAX_ENTRIES = 65_536;

    /** The maximum number of directives, requests or replies in a message. */
    public static final int MAX_BATCH = 65_536;

    /** The maximum number of learners of a partition. */
    public static final int MAX_LEARNERS = 64;

    /** The maximum number of workers in a partition map. */
    public static final int MAX_WORKERS = 4_096;

    private WireLimits() {}
}
