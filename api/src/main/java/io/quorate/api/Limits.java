package io.quorate.api;

/** The size limits that are visible to clients. */
public final class Limits {
    /** The maximum size of the name of a key, and of a pub/sub channel, in bytes. */
    public static final int MAX_KEY_BYTES = 1 << 20;

    /** The maximum size of a key as nodes store and exchange it, which includes its database, in bytes. */
    public static final int MAX_STORED_KEY_BYTES = MAX_KEY_BYTES + 32;

    /** The maximum size of a value in a batch, listing or watch, in bytes. A longer one is a chunked string. */
    public static final int MAX_VALUE_BYTES = 1 << 20;

    /** The size up to which every cluster accepts a value that is written as a whole, or an element of a collection, in
     * bytes. Workers with a large heap accept up to {@link #MAX_STRING_BYTES}. */
    public static final int MAX_LARGE_VALUE_BYTES = 64 << 20;

    /** The maximum size to which Redis commands such as APPEND and SETBIT extend a string, in bytes. */
    public static final int MAX_STRING_BYTES = 512 << 20;

    /** The maximum size of a value's content type, in bytes. */
    public static final int MAX_CONTENT_TYPE_BYTES = 256;

    /** The maximum number of partitions in a cluster. */
    public static final int MAX_PARTITIONS = 16_384;

    /** The maximum number of replicas of a partition. */
    public static final int MAX_REPLICAS = 7;

    private Limits() {}
}
