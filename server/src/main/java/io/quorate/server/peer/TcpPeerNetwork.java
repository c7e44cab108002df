package io.quorate.server.peer;

import io.quorate.server.peer.LinkEnvironment.LogThrottle;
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

/** Links between processes over TCP, and in memory between those that share a {@code Vertx}. */
public final class TcpPeerNetwork implements PeerNetwork {
    /**
     * The addresses that processes within this {@code Vertx} listen on: it would share a port instead of refusing it.
     */
    private static final String LISTENING = "quorate.peer.listening";

    private final Vertx vertx;
    private final PeerSettings settings;
    private final RandomGenerator random;
    private final PeerTls tls;
    private final boolean inMemory;

    /** A network on the given event loops; {@code random} spreads attempts to reconnect and needs no secrecy. */
    public TcpPeerNetwork(Vertx vertx, PeerSettings settings, RandomGenerator random, PeerTls tls) {
        this(vertx, settings, random, tls, true);
    }

    /** A network that talks over TCP even within this {@code Vertx} unless {@code inMemory}. */
    TcpPeerNetwork(Vertx vertx, PeerSettings settings, RandomGenerator random, PeerTls tls, boolean inMemory) {
        this.vertx = vertx;
        this.settings = settings;
        this.random = random;
        this.tls = tls;
        this.inMemory = inMemory;
    }

    @Override
    public Future<PeerLinks> open(Optional<HostPort> listen, Supplier<PeerIdentity> self, PeerEvents events) {
        ContextInternal context = (ContextInternal) vertx.getOrCreateContext();
        if (!context.isEventLoopContext() || !context.nettyEventLoop().inEventLoop()) {
            throw new IllegalStateException("Peer links are opened on the event loop to which they shall belong");
        }
        LinkEnvironment environment =
                new LinkEnvironment(vertx, context, settings, self, events, new PeerCounters(), new LogThrottle());
        TcpPeerLinks links =
                new TcpPeerLinks(environment, new Transports(vertx, context, settings, tls, inMemory), random);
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
        server.connectHandler(socket -> links.accept(TcpTransport.accepted(socket, tls)));
        return environment
                .onContext(server.listen(address.port(), address.host()))
                .<PeerLinks>map(listening -> {
                    links.listens(listening, new HostPort(address.host(), listening.actualPort()));
                    return links;
                })
                .recover(failure -> listenFailed(links, address, failure));
    }

    private static Future<PeerLinks> listenFailed(TcpPeerLinks links, HostPort address, Throwable failure) {
        IOException error = new IOException(
                "Cannot listen for peers on " + address + ": " + PeerConnection.reason(failure)
                        + ". Stop the process that has this port, or choose another one",
                failure);
        return links.close().transform(_ -> Future.failedFuture(error));
    }
}
