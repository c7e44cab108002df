package io.quorate.acceptance.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Finds ports for a cluster which nobody listens on. */
public final class PortBlock {
    /** Each of the two JVMs that run tests has a range of its own. */
    private static final int FIRST = Integer.getInteger("quorate.fork", 0) % 2 == 0 ? 11_000 : 22_400;

    private static final int STEP = 400;
    private static final int BLOCKS = 22;
    private static final int[] OFFSETS = IntStream.of(0, 100, 200)
            .flatMap(controller -> IntStream.rangeClosed(controller, controller + 9))
            .flatMap(port -> IntStream.of(port - 1_000, port, port + 1_000))
            .toArray();

    /** Tests that run beside these begin elsewhere. */
    private static int next = (int) (ProcessHandle.current().pid() % BLOCKS);

    private PortBlock() {}

    /** The first port of a block that is free; the same one again only after all others. */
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

    /** A listener elsewhere may be bound to all addresses or to one, so both are asked. */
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
