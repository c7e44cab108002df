package io.quorate.server.metadata;

/** The bounds of the metadata log. */
public final class MetadataLogLimits {
    /** The largest command; one for each of 16,384 partitions in one entry stays below it. */
    public static final int MAX_COMMAND_BYTES = 4 << 20;

    /** How many proposed commands may wait to be decided. */
    public static final int MAX_PENDING_PROPOSALS = 1_024;

    /** How many bytes of proposed commands may wait to be decided. */
    public static final int MAX_PENDING_PROPOSAL_BYTES = 16 << 20;

    /** The largest state that a snapshot holds. */
    public static final int MAX_SNAPSHOT_BYTES = 256 << 20;

    /** The usual number of entries after which a snapshot is taken. */
    public static final long SNAPSHOT_EVERY_ENTRIES = 4_096;

    /** How many snapshots are kept. */
    static final int SNAPSHOTS_RETAINED = 2;

    /** A log entry: a command and what Ratis writes around it. */
    static final int MAX_ENTRY_BYTES = MAX_COMMAND_BYTES + (64 << 10);

    /** A segment of the log; whole segments are dropped after a snapshot, and the last one is read at a start. */
    static final int SEGMENT_BYTES = 1 << 20;

    /** How far a segment's file grows ahead of what is written. */
    static final int PREALLOCATED_BYTES = 256 << 10;

    /** Each entry is synced by itself, and a leader hears nothing from a controller that is at work on a message. */
    static final int ENTRIES_PER_MESSAGE = 16;

    /** One message of a snapshot on its way to another controller. */
    static final int SNAPSHOT_CHUNK_BYTES = 1 << 20;

    /** The longest message of another controller: entries of the log with what Ratis writes around them. */
    static final int MAX_MESSAGE_BYTES = 2 * MAX_ENTRY_BYTES;

    /** The most controllers of a group. */
    static final int MAX_CONTROLLERS = 5;

    /** How long the handshake of a new connection may take. */
    static final int HANDSHAKE_MILLIS = 4_000;

    /** How long it may take while connections may be plain: a controller of the first release never answers one. */
    static final int PLAINTEXT_FALLBACK_MILLIS = 1_000;

    /**
     * The usual election timeout. On a machine that is short of processors a leader's messages are late by hundreds of
     * milliseconds: a shorter one ends leaders that work, again and again.
     */
    public static final int ELECTION_TIMEOUT_MILLIS = 1_000;

    /** A controller that starts in the group of its settings never waits longer for a leader to show up. */
    static final int FIRST_ELECTION_TIMEOUT_MILLIS = 300;

    /** How long a controller that is alone waits before it elects itself. */
    static final int SINGLE_NODE_ELECTION_TIMEOUT_MILLIS = 10;

    /** How long a controller that is being added may be silent before the change is given up. */
    static final int JOIN_TIMEOUT_MILLIS = 10_000;

    /** How long a change of the group is waited for. */
    static final int CHANGE_TIMEOUT_MILLIS = 30_000;

    /** Of how many controllers, former ones included, it is kept where they say that they are. */
    static final int MAX_ADDRESSES = 1_024;

    /** How long a leader that lost the others leaves the election to them. */
    static final int STEP_DOWN_WAIT_MILLIS = 1_000;

    /** How long an answer of another controller may take. */
    static final int REQUEST_TIMEOUT_MILLIS = 2_000;

    /** How long a leader pauses before it calls a controller again that could not be reached. */
    static final int RETRY_PAUSE_MILLIS = 100;

    /** How long {@link RatisMetadataLog#stepDown} waits. */
    static final int STEP_DOWN_TIMEOUT_MILLIS = 2_000;

    /** How long {@link RatisMetadataLog#close} waits for each of its parts. */
    static final int CLOSE_TIMEOUT_MILLIS = 5_000;

    private MetadataLogLimits() {}
}
