package io.quorate.platform.net;

import io.netty.channel.unix.DomainSocketAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;

/** Tells where a connection comes from, for PROTECTED_MODE. */
public final class Origin {
    /** The error for a client that is refused. */
    public static final String PROTECTED =
            "Quorate is running in protected mode, and requires no password, so it accepts only connections from its own"
                    + " machine. Restart it with a password (PASSWORD or requirepass). If the network is trusted, restart it"
                    + " with PROTECTED_MODE=no or 'protected-mode no' instead.";

    private Origin() {}

    public static boolean isLoopback(SocketAddress remote) {
        return remote instanceof InetSocketAddress inet && inet.getAddress().isLoopbackAddress();
    }

    /** Unlike {@link #isLoopback}, this includes the parts of a node, which connect to the address that it advertises. */
    public static boolean isThisMachine(SocketAddress remote, SocketAddress local) {
        return isLoopback(remote)
                || local instanceof DomainSocketAddress
                || local instanceof UnixDomainSocketAddress
                || (remote instanceof InetSocketAddress from
                        && local instanceof InetSocketAddress to
                        && from.getAddress().equals(to.getAddress()));
    }
}
