package io.quorate.resp.execution;

import io.quorate.platform.heap.ClientMemory;

/**
 * Per-client and per-worker limits.
 *
 * @param frameBytes the size of one command; a larger one closes its connection
 * @param commands pending commands across all connections; beyond it, the sockets that have their share of it are paused,
 *     and served in FIFO order
 * @param waitingCommands pending commands of one connection; beyond it, the socket is paused
 * @param waitingBytes the memory of those commands
 * @param runningCommands concurrent requests of one connection, on different partitions
 * @param replyBytes unsent replies of one connection; beyond it, commands start only while as much memory again is free
 * @param stalledMillis how long a client may stall while sending a command or reading a reply
 */
public record RedisLimits(
        int frameBytes,
        int commands,
        int waitingCommands,
        long waitingBytes,
        int runningCommands,
        long replyBytes,
        long stalledMillis) {
    /** The limits of a command that the gateway executes itself. */
    public static final int SMALL_ARGUMENTS = 65_536;

    public static final int SMALL_BYTES = 8 << 20;

    public static final RedisLimits DEFAULT =
            new RedisLimits(ClientMemory.MAX_REQUEST_BYTES, 4_096, 1_024, 8L << 20, 32, 1L << 20, 60_000);
}
