package io.quorate.node.peer.link;

import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.PeerTls;
import io.quorate.platform.net.HostPort;
import io.quorate.platform.net.HostResolver;
import io.quorate.platform.net.LocalSockets;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.Optional;
import java.util.function.Consumer;

/** Opens transports: in memory to peers in the same {@code Vertx}, over TCP to all others. */
final class Transports {
    /** The peers in this {@code Vertx}, by address. */
    private static final String LOCAL_PEERS = "quorate.peer.local";

    private record LocalPeer(Context context, Consumer<Transport> accept) implements Shareable {}

    private final Context context;
    private final NetClient client;
    private final PeerTls tls;
    private final LocalMap<String, LocalPeer> localPeers;
    private final boolean inMemory;

    Transports(Vertx vertx, Context context, PeerTls tls, boolean inMemory) {
        this.context = context;
        this.tls = tls;
        this.client = vertx.createNetClient(new NetClientOptions()
                .setTcpNoDelay(true)
                .setConnectTimeout(PeerLimits.CONNECT_TIMEOUT_MILLIS)
                .setReconnectAttempts(0));
        this.localPeers = vertx.sharedData().getLocalMap(LOCAL_PEERS);
        this.inMemory = inMemory;
    }

    Future<Transport> open(String peerId, HostPort address) {
        LocalPeer local = localPeers.get(address.toString());
        if (local == null) {
            return HostResolver.SYSTEM
                    .connect(
                            context,
                            address.host(),
                            address.port(),
                            PeerLimits.CONNECT_TIMEOUT_MILLIS,
                            ip -> tls.dial(peerId, address, options -> connect(address, ip, options)))
                    .map(socket -> new TcpTransport(socket, tls));
        }
        MemoryTransport transport = new MemoryTransport(context, local.context());
        local.context().runOnContext(_ -> local.accept().accept(transport.other));
        return Future.succeededFuture(transport);
    }

    private Future<NetSocket> connect(HostPort address, String ip, Optional<ClientSSLOptions> options) {
        return client.connect(new ConnectOptions()
                .setRemoteAddress(LocalSockets.PROCESS.address(ip, address.port()))
                .setHost(address.host())
                .setPort(address.port())
                .setSsl(options.isPresent())
                .setSslOptions(options.orElse(null)));
    }

    /** Registers the address for in-memory connections. */
    void listen(HostPort address, Consumer<Transport> accept) {
        if (inMemory) {
            localPeers.put(dialAddress(address), new LocalPeer(context, accept));
        }
    }

    void unlisten(HostPort address) {
        localPeers.remove(dialAddress(address));
    }

    private static String dialAddress(HostPort address) {
        boolean wildcard = address.host().equals("0.0.0.0");
        return (wildcard ? new HostPort("127.0.0.1", address.port()) : address).toString();
    }

    Future<Void> close() {
        return client.close();
    }
}
