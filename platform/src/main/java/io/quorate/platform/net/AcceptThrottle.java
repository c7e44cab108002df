package io.quorate.platform.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.vertx.core.impl.transports.EpollTransport;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.impl.transports.TransportInternal;
import io.vertx.core.transport.Transport;

/**
 * Stops accepting on a port while too many of its new connections wait for their event loop. The accepting thread could
 * otherwise use up the file descriptors before a busy loop has rejected anything. Further connections wait in the kernel,
 * where they need none. Confined to the accepting thread.
 */
public final class AcceptThrottle extends ChannelInboundHandlerAdapter {
    private static final int DESCRIPTORS_PER_WAITING = 256;
    private static final int MAX_WAITING = 64;

    private final int maxWaiting;
    private int waiting;

    private AcceptThrottle(int maxWaiting) {
        this.maxWaiting = maxWaiting;
    }

    /** Returns the best transport of this platform, with a throttle on each port. Vert.x has no other hook for that. */
    public static Transport transport(DescriptorBudget budget) {
        int maxWaiting = Math.clamp(budget.limit / DESCRIPTORS_PER_WAITING, 1, MAX_WAITING);
        if (AddressFamilies.hasEpoll()) {
            return new TransportInternal("epoll", true, null, new EpollTransport() {
                @Override
                public ChannelFactory<ServerChannel> serverChannelFactory(boolean domainSocket) {
                    return throttled(super.serverChannelFactory(domainSocket), maxWaiting);
                }
            });
        }
        return new TransportInternal("nio", true, null, new NioTransport() {
            @Override
            public ChannelFactory<ServerChannel> serverChannelFactory(boolean domainSocket) {
                return throttled(super.serverChannelFactory(domainSocket), maxWaiting);
            }
        });
    }

    private static ChannelFactory<ServerChannel> throttled(
            ChannelFactory<? extends ServerChannel> plain, int maxWaiting) {
        ChannelFactory<? extends ServerChannel> ofFamily = AddressFamilies.factory(plain);
        return () -> {
            ServerChannel port = ofFamily.newChannel();
            port.pipeline().addFirst(new AcceptThrottle(maxWaiting));
            return port;
        };
    }

    @Override
    public void channelRead(ChannelHandlerContext port, Object accepted) {
        port.fireChannelRead(accepted);
        if (accepted instanceof Channel connection && connection.isOpen()) {
            count(port, 1);
            // This follows the task in which the loop admits or rejects the connection.
            connection.eventLoop().execute(() -> port.executor().execute(() -> count(port, -1)));
        }
    }

    private void count(ChannelHandlerContext port, int change) {
        waiting += change;
        port.channel().config().setAutoRead(waiting < maxWaiting);
    }
}
