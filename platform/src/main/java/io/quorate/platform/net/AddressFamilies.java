package io.quorate.platform.net;

import io.netty.channel.ChannelFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.vertx.core.Future;
import io.vertx.core.transport.Transport;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.channels.spi.SelectorProvider;
import java.util.function.Supplier;

/**
 * Makes a listening socket serve only the address family that it is bound to, as Redis's do. By default, a Java socket for
 * {@code 0.0.0.0} or {@code ::} accepts both IPv4 and IPv6.
 *
 * <p>Vert.x creates a socket without passing its address, so that travels in a scoped value.
 */
public final class AddressFamilies {
    private static final ScopedValue<InetAddress> BINDING = ScopedValue.newInstance();

    /** Linux's numbers of IPPROTO_IPV6 and IPV6_V6ONLY. */
    private static final IntegerUnixChannelOption IPV6_ONLY = new IntegerUnixChannelOption("IPV6_V6ONLY", 41, 26);

    private AddressFamilies() {}

    /** Whether a socket for {@code ::} can exclude IPv4. The JDK's transport has no option for that. */
    static boolean hasEpoll() {
        return Transport.EPOLL != null && Transport.EPOLL.available();
    }

    /** @param listen makes a server of Vert.x listen on this IP address */
    public static <T> Future<T> listen(String ip, Supplier<Future<T>> listen) {
        return ScopedValue.where(BINDING, InetAddress.ofLiteral(ip)).call(listen::get);
    }

    /** Returns the factory for the socket that {@link #listen} is about to bind. */
    static ChannelFactory<? extends ServerChannel> factory(ChannelFactory<? extends ServerChannel> plain) {
        if (!BINDING.isBound() || !BINDING.get().isAnyLocalAddress()) {
            return plain;
        }
        if (BINDING.get() instanceof Inet4Address) {
            return () -> hasEpoll()
                    ? new EpollServerSocketChannel(SocketProtocolFamily.INET)
                    : new NioServerSocketChannel(SelectorProvider.provider(), SocketProtocolFamily.INET);
        }
        return () -> {
            ServerChannel port = plain.newChannel();
            port.config().setOption(IPV6_ONLY, 1);
            return port;
        };
    }
}
