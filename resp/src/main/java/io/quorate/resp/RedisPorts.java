package io.quorate.resp;

import io.netty.channel.Channel;
import io.quorate.platform.net.AddressFamilies;
import io.quorate.platform.net.BindAddresses;
import io.quorate.platform.net.HostResolver;
import io.quorate.platform.net.SocketFile;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.Listeners;
import io.quorate.resp.execution.RedisSettings;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listening sockets of a worker's Redis server. Its futures fail with a message for the operator. Confined to the event loop. */
final class RedisPorts {
    private static final Logger LOG = LoggerFactory.getLogger(RedisPorts.class);
    private static final int ACCEPT_BACKLOG = 1_024;

    /** As in Redis, a vanished client is disconnected after twice the idle time. */
    private static final int KEEP_ALIVE_PROBES = 3;

    /** A port and the setting that chooses it. */
    private record Port(ServerMode mode, int number, boolean isTlsOnly) {
        String setting() {
            return isTlsOnly ? "REDIS_TLS_PORT" : (mode == ServerMode.STANDALONE ? "REDIS" : mode.name()) + "_PORT";
        }
    }

    private final Vertx vertx;
    private final Context context;
    private final RedisSettings settings;
    private final Listeners listeners;
    private final BiConsumer<RedisSettings, NetSocket> accept;
    private final List<NetServer> servers = new ArrayList<>();
    private @Nullable SocketFile socketFile;

    /** @param accept receives a new connection, with the settings of its port */
    RedisPorts(Vertx vertx, Context context, RedisSettings settings, BiConsumer<RedisSettings, NetSocket> accept) {
        this.vertx = vertx;
        this.context = context;
        this.settings = settings;
        this.listeners = settings.server().listeners();
        this.accept = accept;
    }

    /** Binds REDIS_PORT and REDIS_TLS_PORT. Completes with the first of them that is on, or with 0. */
    Future<Integer> listen() {
        List<Port> ports = new ArrayList<>();
        if (listeners.hasPort()) {
            ports.add(new Port(ServerMode.STANDALONE, settings.port(), false));
        }
        listeners.tlsPort().ifPresent(number -> ports.add(new Port(ServerMode.STANDALONE, number, true)));
        List<Future<Integer>> bound = ports.stream()
                .map(port -> listeners.bind().isEmpty() ? listenOnHost(port) : listenOnEach(port))
                .toList();
        return Future.all(bound).map(_ -> bound.isEmpty() ? 0 : bound.getFirst().result());
    }

    /** Binds a port for discovery, and completes with its number. */
    Future<Integer> listen(ServerMode mode, int number) {
        return listenOnHost(new Port(mode, number, false));
    }

    private Future<Integer> listenOnHost(Port port) {
        return HostResolver.SYSTEM
                .bindAddress(context, settings.host())
                .compose(ip -> listenOn(ip, port, _ -> true))
                .recover(cause -> cannotListen(settings.host(), port, cause));
    }

    private Future<Integer> listenOnEach(Port port) {
        return BindAddresses.resolve(context, listeners.bind())
                .recover(cause -> invalidBind(String.valueOf(cause.getMessage())))
                .compose(addresses -> Future.all(addresses.sockets().stream()
                        .map(entry -> listenOn(entry, port, addresses))
                        .toList()))
                .compose(all -> all.list().contains(true)
                        ? Future.succeededFuture(port.number())
                        : invalidBind("this machine has none of the addresses"));
    }

    /** Completes with false if the address is skipped. */
    private Future<Boolean> listenOn(BindAddresses.Entry entry, Port port, BindAddresses addresses) {
        String ip = entry.address().getHostAddress();
        return listenOn(ip, port, addresses::covers).map(true).recover(cause -> {
            if (isInUse(cause)) {
                return cannotListen(ip.contains(":") ? "[" + ip + "]" : ip, port, cause);
            }
            if (!entry.isOptional()) {
                return invalidBind(
                        "port " + port.number() + " of " + ip + " is not available (" + cause.getMessage() + ")");
            }
            LOG.info("Redis clients cannot use the optional address {}: {}", ip, cause.getMessage());
            return Future.succeededFuture(false);
        });
    }

    private Future<Integer> listenOn(String ip, Port port, Predicate<InetAddress> isWanted) {
        NetServer server = server(tcpOptions());
        server.connectHandler(socket -> {
            Channel channel = channelOf(socket);
            if (channel.localAddress() instanceof InetSocketAddress local && isWanted.test(local.getAddress())) {
                (port.isTlsOnly() ? listeners.tlsHook() : settings.connectionHook()).accept(channel.pipeline());
                accept.accept(
                        settings.forPort(port.mode(), port.isTlsOnly() ? settings.port() : server.actualPort()),
                        socket);
            } else {
                socket.close();
            }
        });
        return AddressFamilies.listen(ip, () -> server.listen(port.number(), ip))
                .map(NetServer::actualPort);
    }

    /** Binds REDIS_SOCKET if it is set. Its clients use no TLS: the file's permissions protect it. */
    Future<Void> listenOnSocket() {
        return listeners
                .socket()
                .map(path -> Future.succeededFuture(path)
                        .compose(this::listenOnSocket)
                        .recover(cause -> {
                            deleteSocket();
                            String reason =
                                    cause instanceof AccessDeniedException ? "permission denied" : cause.getMessage();
                            return Future.failedFuture(new IOException(
                                    "Cannot listen on " + path + " for Redis clients: " + reason
                                            + ". Choose another path with REDIS_SOCKET.",
                                    cause));
                        }))
                .orElseGet(Future::succeededFuture);
    }

    private Future<Void> listenOnSocket(Path path) {
        SocketFile file;
        try {
            file = SocketFile.prepare(path);
        } catch (IOException e) {
            return Future.failedFuture(e);
        }
        socketFile = file;
        return server(new NetServerOptions())
                .connectHandler(socket -> accept.accept(settings, socket))
                .listen(SocketAddress.domainSocketAddress(file.bindPath().toString()))
                .compose(_ -> {
                    try {
                        file.publish(listeners.socketMode());
                        LOG.info("Redis clients can connect to the socket {}", path);
                        return Future.succeededFuture();
                    } catch (IOException e) {
                        return Future.failedFuture(e);
                    }
                });
    }

    static Channel channelOf(NetSocket socket) {
        return ((NetSocketInternal) socket).channelHandlerContext().channel();
    }

    private NetServer server(NetServerOptions options) {
        NetServer server = vertx.createNetServer(options.setAcceptBacklog(ACCEPT_BACKLOG));
        servers.add(server);
        return server;
    }

    private NetServerOptions tcpOptions() {
        NetServerOptions options = new NetServerOptions().setTcpNoDelay(true);
        options.setTcpKeepAlive(true)
                .setTcpKeepAliveIdleSeconds(settings.keepAliveSeconds())
                .setTcpKeepAliveIntervalSeconds(Math.ceilDiv(settings.keepAliveSeconds(), KEEP_ALIVE_PROBES))
                .setTcpKeepAliveCount(KEEP_ALIVE_PROBES);
        return options;
    }

    private static boolean isInUse(Throwable cause) {
        return String.valueOf(cause.getMessage()).contains("in use");
    }

    private static <T> Future<T> cannotListen(String host, Port port, Throwable cause) {
        String reason = isInUse(cause) ? "the port is already in use" : String.valueOf(cause.getMessage());
        return Future.failedFuture(new IOException(
                "Cannot listen on " + host + ":" + port.number() + " for Redis clients: " + reason
                        + ". Choose another port with " + port.setting() + ", or disable it with " + port.setting()
                        + "=off.",
                cause));
    }

    private static <T> Future<T> invalidBind(String reason) {
        return Future.failedFuture(new IOException(
                "Cannot listen for Redis clients: " + reason + ". List addresses of this machine in REDIS_BIND."));
    }

    private void deleteSocket() {
        try {
            if (socketFile != null) {
                socketFile.delete();
            }
        } catch (IOException e) {
            LOG.warn("Cannot remove the Redis socket; the next start replaces it: {}", e.toString());
        }
    }

    Future<Void> close() {
        deleteSocket();
        return Future.join(servers.stream().map(NetServer::close).toList()).mapEmpty();
    }
}
