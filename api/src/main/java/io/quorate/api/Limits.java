package io.quorate.api;

/** The size limits that are visible to clients. */
public final class Limits {
    /** The maximum key size, in bytes. */
    public static final int MAX_KEY_BYTES = 4_096;

    /** The default maximum value size (the setting MAX_VALUE_BYTES), in bytes. */
    public static final int MAX_VALUE_BYTES = 1 << 20;

    /** The maximum size of a value's content type, in bytes. */
    public static final int MAX_CONTENT_TYPE_BYTES = 256;

    /** The maximum number of partitions in a cluster. */
    public static final int MAX_PARTITIONS = 16_384;

    /** The maximum number of replicas of a partition. */
    public static final int MAX_REPLICAS = 7;

    private Limits() {}
}
