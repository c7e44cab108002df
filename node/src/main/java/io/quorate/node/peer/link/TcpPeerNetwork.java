package io.quorate.node.peer.link;

import io.quorate.node.peer.PeerEvents;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.peer.PeerNetwork;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.PeerTls;
import io.quorate.node.peer.link.LinkEnvironment.LogThrottle;
import io.quorate.platform.net.AddressFamilies;
import io.quorate.platform.net.HostPort;
import io.quorate.platform.net.HostResolver;
import io.quorate.platform.net.LocalSockets;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.shareddata.LocalMap;
import java.io.IOException;
import java.net.BindException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Peer links over TCP, or in memory between nodes that share a {@code Vertx} instance.
 *
 * <p>Each direction has its own connection: a node sends requests on the one that it opened ({@link OutgoingLink}) and
 * replies on the one that the peer opened ({@link IncomingLink}), so simultaneous connects need no tie-break. A {@link
 * Handshake} checks the protocol version, cluster, node ID and incarnation. {@link PeerConnection}
 * then batches frames and sends pings over a {@link Transport}.
 *
 * <p>All of a node's links run on one event loop, without locks. Delivery is at most once, and ordered without gaps
 * within a connection. Nothing is retransmitted: a lost connection discards its queue, a full queue drops the new
 * message and tells the caller, and the replication protocol recovers from both.
 *
 * @param inMemory false to use TCP even between nodes in this {@code Vertx}
 */
public record TcpPeerNetwork(Vertx vertx, PeerSettings settings, RandomGenerator random, PeerTls tls, boolean inMemory)
        implements PeerNetwork {
    /** The addresses bound in this {@code Vertx}, which would otherwise share a port instead of failing. */
    private static final String LISTENING = "quorate.peer.listening";

    /** {@code random} adds jitter to reconnects and need not be secure. */
    public TcpPeerNetwork(Vertx vertx, PeerSettings settings, RandomGenerator random, PeerTls tls) {
        this(vertx, settings, random, tls, true);
    }

    @Override
    public Future<PeerLinks> open(Optional<HostPort> listen, Supplier<PeerIdentity> self, PeerEvents events) {
        ContextInternal context = (ContextInternal) vertx.getOrCreateContext();
        if (!context.isEventLoopContext() || !context.nettyEventLoop().inEventLoop()) {
            throw new IllegalStateException("Peer links must be opened on the event loop that will own them");
        }
        LinkEnvironment environment = new LinkEnvironment(vertx, context, settings, self, events, new LogThrottle());
        TcpPeerLinks links = new TcpPeerLinks(environment, new Transports(vertx, context, tls, inMemory), random);
        return listen.map(address -> listen(environment, links, address)).orElse(Future.succeededFuture(links));
    }

    private Future<PeerLinks> listen(LinkEnvironment environment, TcpPeerLinks links, HostPort address) {
        if (address.port() != 0) {
            LocalMap<String, Boolean> listening = vertx.sharedData().getLocalMap(LISTENING);
            if (listening.putIfAbsent(address.toString(), true) != null) {
                return listenFailed(links, address, new BindException("Address already in use"));
            }
            links.onClosed(() -> listening.remove(address.toString()));
        }
        NetServer server = vertx.createNetServer(new NetServerOptions().setTcpNoDelay(true));
        if (LocalSockets.PROCESS.isEnabled()) {
            links.onListening(server, address);
            return Future.succeededFuture(links);
        }
        server.connectHandler(socket -> links.accept(TcpTransport.accepted(socket, tls)));
        return environment
                .onContext(HostResolver.SYSTEM
                        .bindAddress(environment.context(), address.host())
                        .compose(ip -> AddressFamilies.listen(ip, () -> server.listen(address.port(), ip))))
                .<PeerLinks>map(listening -> {
                    links.onListening(listening, new HostPort(address.host(), listening.actualPort()));
                    return links;
                })
                .recover(failure -> listenFailed(links, address, failure));
    }

    private static Future<PeerLinks> listenFailed(TcpPeerLinks links, HostPort address, Throwable failure) {
        IOException error = new IOException(
                "Cannot listen for peers on " + address + ": " + PeerConnection.reason(failure)
                        + ". Stop the process that uses the port, or choose another one.",
                failure);
        return links.close().transform(_ -> Future.failedFuture(error));
    }
}
