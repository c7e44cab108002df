package io.quorate.server.redis.execution;

/**
 * Limits for each client and for all of them together.
 *
 * @param connections open at once; further ones are told so and closed
 * @param frameBytes of one command, all its arguments together; a longer one ends its connection
 * @param receivingBytes of the commands that are being received by all connections; what exceeds it ends its connection
 * @param commands of all connections that are not answered; sockets with further ones are paused and come in turn
 * @param waitingCommands of one connection that are not answered; its socket is paused meanwhile
 * @param waitingBytes of the arguments of these
 * @param runningCommands of one connection that are under way at the same time, in different partitions
 * @param replyBytes of one connection that its client has not taken; nothing more is begun meanwhile
 * @param stalledMillis how long a client may leave a command unfinished or an answer untaken
 */
public record RedisLimits(
        int connections,
        int frameBytes,
        long receivingBytes,
        int commands,
        int waitingCommands,
        long waitingBytes,
        int runningCommands,
        long replyBytes,
        long stalledMillis) {
    /** The most commands between MULTI and EXEC, and the bytes of their arguments. */
    public static final int MAX_QUEUED = 1_024;

    public static final int MAX_QUEUED_BYTES = 4 << 20;

    /** The most keys that a connection watches. */
    public static final int MAX_WATCHED = 64;

    /** The limits that a worker uses. */
    public static final RedisLimits DEFAULT =
            new RedisLimits(10_000, 8 << 20, 64L << 20, 4_096, 1_024, 8L << 20, 32, 1L << 20, 60_000);

    /** These limits with so many bytes for unfinished commands, at least enough for the longest one. */
    public RedisLimits withReceivingBytes(long bytes) {
        return new RedisLimits(
                connections,
                frameBytes,
                Math.max(frameBytes, bytes),
                commands,
                waitingCommands,
                waitingBytes,
                runningCommands,
                replyBytes,
                stalledMillis);
    }
}
