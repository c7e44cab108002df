package io.quorate.server.redis.execution;

import io.quorate.core.redis.AtomicCommand;

/**
 * Per-client and per-worker limits.
 *
 * @param connections further connections get an error and are closed
 * @param frameBytes the size of one command; a larger one closes its connection
 * @param commands pending commands across all connections; beyond it, sockets are paused and served in FIFO order
 * @param waitingCommands pending commands of one connection; beyond it, the socket is paused
 * @param waitingBytes the memory of those commands
 * @param runningCommands concurrent requests of one connection, on different partitions
 * @param replyBytes unsent replies of one connection; beyond it, no command is started
 * @param stalledMillis how long a client may stall while sending a command or reading a reply
 */
public record RedisLimits(
        int connections,
        int frameBytes,
        int commands,
        int waitingCommands,
        long waitingBytes,
        int runningCommands,
        long replyBytes,
        long stalledMillis) {
    /** Limits on the commands between MULTI and EXEC. */
    public static final int MAX_QUEUED = AtomicCommand.MAX_COMMANDS;

    public static final int MAX_QUEUED_BYTES = 4 << 20;

    /** Bounds a transaction whose arguments are nearly all empty. */
    public static final int MAX_QUEUED_MEMORY_BYTES = 128 << 20;

    /** The maximum number of watched keys per connection. */
    public static final int MAX_WATCHED = 4_096;

    public static final RedisLimits DEFAULT =
            new RedisLimits(10_000, 8 << 20, 4_096, 1_024, 8L << 20, 32, 1L << 20, 60_000);
}
