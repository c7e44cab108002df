package io.quorate.node.member;

import io.quorate.node.peer.link.Greeting;
import io.quorate.platform.net.LocalSockets;
import io.quorate.platform.text.Urls;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Optional;

/**
 * Listens on the peer port of a node that has not started yet. The other nodes of a cluster keep connecting to a member
 * that is down. The caller is not authenticated, because the secret may have been lost with the disk.
 */
final class PeerCalls {
    private static final int GREETING_TIMEOUT_MILLIS = 1_000;

    /** @param host the caller's, as in a URL */
    record Call(String host, Greeting greeting) {}

    private PeerCalls() {}

    /** Returns the first call of a node within the time. */
    static Optional<Call> await(String host, int port, Duration time) {
        if (LocalSockets.PROCESS.isEnabled()) {
            return Optional.empty();
        }
        InetSocketAddress address = new InetSocketAddress(host, port);
        try (ServerSocketChannel server = address.getAddress() instanceof Inet4Address
                ? ServerSocketChannel.open(StandardProtocolFamily.INET)
                : ServerSocketChannel.open()) {
            server.socket().setReuseAddress(true);
            server.socket().bind(address);
            return await(server.socket(), time);
        } catch (IOException timedOutOrUnusable) {
            // The worker reports a port that it cannot bind.
            return Optional.empty();
        }
    }

    static Optional<Call> await(ServerSocket server, Duration time) throws IOException {
        long endNanos = System.nanoTime() + time.toNanos();
        for (long left; (left = Duration.ofNanos(endNanos - System.nanoTime()).toMillis()) > 0; ) {
            server.setSoTimeout(Math.toIntExact(left));
            try (Socket caller = server.accept()) {
                Optional<Greeting> greeting = greeting(caller);
                if (greeting.isPresent()) {
                    String host = Urls.reachable(caller.getInetAddress().getHostAddress());
                    return Optional.of(new Call(host, greeting.get()));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Greeting> greeting(Socket caller) {
        try {
            caller.setSoTimeout(GREETING_TIMEOUT_MILLIS);
            return Greeting.read(caller.getInputStream());
        } catch (IOException silent) {
            return Optional.empty();
        }
    }
}
