package io.quorate.node.metadata;

/** Limits and timeouts of the metadata log. */
public final class MetadataLogLimits {
    /** Large enough for one command that covers all 16,384 partitions. */
    public static final int MAX_COMMAND_BYTES = 4 << 20;

    public static final int MAX_PENDING_PROPOSALS = 1_024;

    public static final int MAX_PENDING_PROPOSAL_BYTES = 16 << 20;

    public static final int MAX_SNAPSHOT_BYTES = 256 << 20;

    /** The default snapshot interval. */
    public static final long SNAPSHOT_EVERY_ENTRIES = 4_096;

    public static final int SNAPSHOTS_RETAINED = 2;

    /** A command plus the Ratis envelope. */
    public static final int MAX_ENTRY_BYTES = MAX_COMMAND_BYTES + (64 << 10);

    /** Whole segments are purged after a snapshot, and the last one is read at startup. */
    public static final int SEGMENT_BYTES = 1 << 20;

    /** The step by which a segment file grows. */
    public static final int PREALLOCATED_BYTES = 256 << 10;

    /** Kept small: each entry is synced separately, and a follower does not reply until it has synced them all. */
    public static final int ENTRIES_PER_MESSAGE = 16;

    public static final int SNAPSHOT_CHUNK_BYTES = 1 << 20;

    /** The largest RPC: log entries plus the Ratis envelope. */
    public static final int MAX_MESSAGE_BYTES = 2 * MAX_ENTRY_BYTES;

    public static final int MAX_CONTROLLERS = 5;

    public static final int HANDSHAKE_MILLIS = 4_000;

    /**
     * The default election timeout. Under CPU starvation heartbeats are delayed by hundreds of milliseconds, so a
     * shorter timeout would repeatedly depose healthy leaders.
     */
    public static final int ELECTION_TIMEOUT_MILLIS = 1_000;

    /** Caps the first election timeout after startup, unless the membership has changed. */
    public static final int FIRST_ELECTION_TIMEOUT_MILLIS = 300;

    public static final int SINGLE_NODE_ELECTION_TIMEOUT_MILLIS = 10;

    /** How long a joining controller may be unresponsive before the membership change is aborted. */
    public static final int JOIN_TIMEOUT_MILLIS = 10_000;

    /** How long to wait for a membership change to commit. */
    public static final int CHANGE_TIMEOUT_MILLIS = 30_000;

    /** The number of advertised addresses retained, including those of former members. */
    public static final int MAX_ADDRESSES = 1_024;

    /** How long a leader that lost its quorum stays out of elections. */
    public static final int STEP_DOWN_WAIT_MILLIS = 1_000;

    /** The Raft RPC timeout. */
    public static final int REQUEST_TIMEOUT_MILLIS = 2_000;

    /** The delay before a leader retries an unreachable follower. */
    public static final int RETRY_PAUSE_MILLIS = 100;

    /** How long {@code RatisMetadataLog#stepDown} waits. */
    public static final int STEP_DOWN_TIMEOUT_MILLIS = 2_000;

    /** How long {@code RatisMetadataLog#close} waits for each component. */
    public static final int CLOSE_TIMEOUT_MILLIS = 5_000;

    /** How long to wait for the reason after Ratis has closed itself. It reports a removal from the group only afterwards. */
    public static final int CLOSE_REASON_MILLIS = 2_000;

    private MetadataLogLimits() {}
}
