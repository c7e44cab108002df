package io.quorate.node.peer;

/** Limits of peer links. */
public final class PeerLimits {
    /** The maximum payload of a frame. Only Redis requests and replies exceed 8 MiB. */
    public static final int MAX_FRAME_BYTES = 20 << 20;

    /** The maximum payload of a frame before the handshake completes. */
    public static final int MAX_HANDSHAKE_BYTES = 4 << 10;

    /** The maximum UTF-8 length of a node ID. */
    public static final int MAX_ID_BYTES = 128;

    /** The maximum UTF-8 length of a rejection detail. */
    public static final int MAX_DETAIL_BYTES = 512;

    /** The send queue limit of a connection, above which messages are dropped. Lowered for a small heap. */
    public static final long MAX_QUEUED_BYTES = 32L << 20;

    /** The send queue limit while the peer is disconnected. */
    public static final long MAX_QUEUED_WHILE_DOWN_BYTES = 1L << 20;

    /** Below this many queued bytes a connected peer counts as writable. */
    public static final long WRITABLE_BELOW_BYTES = 4L << 20;

    /** A connection with a backlog is replaced if it delivers less than this for as long as the read timeout (ADR 75). */
    public static final int MIN_KILOBYTES_PER_SECOND = 32;

    /** The undelivered bytes of an in-process connection above which the sender gets backpressure. */
    public static final long MAX_WAITING_BYTES = 1L << 20;

    /**
     * Incoming connections above this limit are closed immediately. It leaves room for each node of the largest cluster to
     * reconnect before its old connection has timed out.
     */
    public static final int MAX_ACCEPTED_CONNECTIONS = 2_048;

    /** The number of distinct log lines tracked to suppress repetitions. */
    public static final int MAX_THROTTLED_LINES = 64;

    /** The TCP connect timeout. */
    public static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    /** How long a graceful close waits for the queue to drain. */
    public static final long CLOSE_GRACE_MILLIS = 500;

    private PeerLimits() {}
}
