package io.quorate.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The ports of one cluster, which must stay free before a node starts and while it is down. No two clusters of a JVM
 * share a port. On Linux, a socket that is bound but does not listen also keeps the system from giving the port to
 * another program, while the node can still listen on it.
 */
final class ReservedPorts {

    private static final boolean IS_LINUX = System.getProperty("os.name").equals("Linux");
    private static final int MAX_ATTEMPTS = 1_000;
    private static final Set<Integer> IN_USE = ConcurrentHashMap.newKeySet();

    private final List<Socket> sockets = new ArrayList<>();

    /** Reserves a port of the loopback address. */
    int next() throws IOException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Socket socket = new Socket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            boolean isNew = IN_USE.add(socket.getLocalPort());
            if (!isNew || !IS_LINUX) {
                socket.close();
            }
            if (isNew) {
                sockets.add(socket);
                return socket.getLocalPort();
            }
        }
        throw new IOException("No free port was found.");
    }

    void release() {
        try {
            for (Socket socket : sockets) {
                IN_USE.remove(socket.getLocalPort());
                socket.close();
            }
            sockets.clear();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
