package io.quorate.node.peer;

/**
 * Settings of peer links.
 *
 * <p>Idle time is counted in ticks of the event loop rather than by a clock, so that a node that was itself paused does
 * not time out its peers.
 *
 * @param minBackoffMillis the minimum reconnect delay
 * @param maxBackoffMillis the maximum reconnect delay
 * @param tickMillis the interval between keepalive checks
 * @param pingAfterTicks ticks without sending after which a ping is sent
 * @param silentAfterTicks the read timeout: ticks without receiving after which the connection is closed. It is at
 *     least {@code pingAfterTicks + 2}, because a ping may be one tick late, and the receiver checks once per tick
 * @param handshakeTicks the handshake timeout
 * @param maxQueuedBytes the send queue limit of a connection, above which messages are dropped
 */
public record PeerSettings(
        int minBackoffMillis,
        int maxBackoffMillis,
        int tickMillis,
        int pingAfterTicks,
        int silentAfterTicks,
        int handshakeTicks,
        long maxQueuedBytes) {
    private static final int MIN_BACKOFF_MILLIS = 10;
    private static final int MAX_BACKOFF_MILLIS = 1_000;
    private static final int EAGER_BACKOFF_MILLIS = 100;
    private static final int TICK_MILLIS = 2_000;
    private static final int PING_AFTER_TICKS = 1;
    private static final int READ_TIMEOUT_TICKS = 3;
    private static final int HANDSHAKE_TICKS = 2;

    /** The defaults: ping after 2 to 4 s without sending, disconnect after 6 to 8 s without receiving. */
    public static PeerSettings standard() {
        return standard(PeerLimits.MAX_QUEUED_BYTES, false);
    }

    /**
     * The production settings with a smaller send queue.
     *
     * @param isEager whether reconnects are frequent. A node of {@code quorate serve} that has lost its disk learns from
     *     them, within the short time for which it listens, that it must not create a cluster.
     */
    public static PeerSettings standard(long maxQueuedBytes, boolean isEager) {
        return new PeerSettings(
                MIN_BACKOFF_MILLIS,
                isEager ? EAGER_BACKOFF_MILLIS : MAX_BACKOFF_MILLIS,
                TICK_MILLIS,
                PING_AFTER_TICKS,
                READ_TIMEOUT_TICKS,
                HANDSHAKE_TICKS,
                Math.min(maxQueuedBytes, PeerLimits.MAX_QUEUED_BYTES));
    }
}
