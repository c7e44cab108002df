package io.quorate.node.metadata.ratis;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.GroupTls;
import io.quorate.node.metadata.MetadataLogLimits;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyRpcProxy;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.Future;

/** Opens connections to the other controllers, over TLS if both sides have certificates. */
final class GroupConnector {
    /** A controller's former address may drop packets; after this timeout the host name is resolved again. */
    private static final int CONNECT_MILLIS = 3_000;

    private final RaftProperties properties;
    private final ControllerAddresses addresses;
    private final GroupTls tls;
    private final EventLoopGroup loop = new NioEventLoopGroup(1);
    private final Set<RaftPeerId> plaintextPeers = ConcurrentHashMap.newKeySet();

    /** Counts the connections to each controller, so that each takes the next address of its name. */
    private final Map<RaftPeerId, Integer> opened = new ConcurrentHashMap<>();

    GroupConnector(RaftProperties properties, ControllerAddresses addresses, GroupTls tls) {
        this.properties = properties;
        this.addresses = addresses;
        this.tls = tls;
    }

    /** Connects to the controller's current address and waits for the TLS handshake, if any. */
    NettyRpcProxy open(RaftPeer peer) throws IOException {
        String id = peer.getId().toString();
        plaintextPeers.remove(peer.getId());
        opened.merge(peer.getId(), 0, (count, _) -> count + 1);
        Optional<SSLEngine> engine = tls.clientEngine(id);
        if (engine.isPresent()) {
            SslHandler handler = new SslHandler(engine.get());
            handler.setHandshakeTimeoutMillis(MetadataLogLimits.HANDSHAKE_MILLIS);
            NettyRpcProxy secure = connect(peer, handler);
            // The handler's own timeout does not start if a shutdown has closed the channel.
            Future<Channel> handshake = handler.handshakeFuture();
            if (handshake.awaitUninterruptibly(2L * MetadataLogLimits.HANDSHAKE_MILLIS) && handshake.isSuccess()) {
                return secure;
            }
            secure.close();
            tls.fallBackToPlaintext(id, Objects.requireNonNullElseGet(handshake.cause(), ClosedChannelException::new));
        }
        plaintextPeers.add(peer.getId());
        return connect(peer);
    }

    private NettyRpcProxy connect(RaftPeer peer, SslHandler... handlers) throws IOException {
        ControllerPeer known = addresses.of(peer.getId().toString());
        String address = new ControllerPeer(known.id(), resolve(peer.getId(), known.host()), known.port()).address();
        CompletableFuture<Channel> registered = new CompletableFuture<>();
        EventLoopGroup hooked = onRegistration(channel -> {
            // Ratis fails with an illegal state if the channel has an error before its constructor has returned.
            channel.config().setConnectTimeoutMillis(CONNECT_MILLIS).setAutoRead(false);
            registered.complete(channel);
        });
        try {
            NettyRpcProxy proxy =
                    new NettyRpcProxy(
                            RaftPeer.newBuilder(peer).setAddress(address).build(), properties, hooked) {
                        // Ratis would wait for the event loop while it holds a lock that the loop needs after an
                        // error. That stalls the connections to all controllers for 5 s. The closed channel fails
                        // the pending requests.
                        @Override
                        public void close() {
                            var _ = registered.join().close();
                        }
                    };
            registered.join().pipeline().addFirst(handlers).channel().config().setAutoRead(true);
            return proxy;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while connecting to " + address);
        }
    }

    /** Ratis rejects host names with an underscore, so it is given an IP address. Blocks a thread of Ratis. */
    private String resolve(RaftPeerId id, String host) throws ConnectException {
        try {
            InetAddress[] all = InetAddress.getAllByName(host);
            return all[Math.floorMod(opened.getOrDefault(id, 0), all.length)].getHostAddress();
        } catch (UnknownHostException unknown) {
            // Ratis reconnects only after a ConnectException.
            throw new ConnectException("Cannot resolve " + unknown.getMessage());
        }
    }

    /** Wraps the event loop group, because Ratis has no hook for its channels. */
    private EventLoopGroup onRegistration(Consumer<Channel> hook) {
        return (EventLoopGroup) Proxy.newProxyInstance(
                GroupConnector.class.getClassLoader(),
                new Class<?>[] {EventLoopGroup.class},
                (_, method, arguments) -> {
                    if (method.getName().equals("register") && arguments[0] instanceof Channel channel) {
                        hook.accept(channel);
                    }
                    try {
                        return method.invoke(loop, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
    }

    /** Whether the connection to a controller is plaintext although TLS is now required. */
    boolean needsTlsUpgrade(RaftPeerId id) {
        return !tls.allowsPlaintext() && plaintextPeers.remove(id);
    }

    void close() {
        var _ = loop.shutdownGracefully(0, 100, TimeUnit.MILLISECONDS);
    }
}
