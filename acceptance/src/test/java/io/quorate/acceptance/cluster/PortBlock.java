package io.quorate.acceptance.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Finds a block of free ports for a cluster. */
public final class PortBlock {
    /** Each of the two JVMs that run tests has a range of its own. */
    private static final int FIRST = Integer.getInteger("quorate.fork", 0) % 2 == 0 ? 11_000 : 22_400;

    private static final int STEP = 400;
    private static final int BLOCKS = 22;
    private static final int[] OFFSETS = IntStream.of(0, 100, 200)
            .flatMap(controller -> IntStream.rangeClosed(controller, controller + 9))
            .flatMap(port -> IntStream.of(port - 1_000, port, port + 1_000))
            .toArray();

    /** Concurrent test runs start at different blocks. */
    private static int next = (int) (ProcessHandle.current().pid() % BLOCKS);

    private PortBlock() {}

    /** Returns the first port of a free block. Blocks are reused round-robin. */
    public static synchronized int free() {
        for (int tries = 0; tries < BLOCKS; tries++) {
            int candidate = FIRST + next * STEP;
            next = (next + 1) % BLOCKS;
            if (Arrays.stream(OFFSETS).allMatch(offset -> isFree(candidate + offset))) {
                return candidate;
            }
        }
        throw new IllegalStateException("no free ports from " + FIRST + " on");
    }

    /** Another listener may be bound to the wildcard or the loopback address, so both are checked. */
    private static boolean isFree(int port) {
        return isBindable(new InetSocketAddress(port))
                && isBindable(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    private static boolean isBindable(InetSocketAddress address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
