package io.quorate.node.wiring;

import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.quorate.node.metadata.GroupTls;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerTls;
import io.quorate.platform.net.HostPort;
import io.quorate.platform.net.Origin;
import io.vertx.core.Future;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetSocket;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/** PROTECTED_MODE for the ports between nodes: only this machine may connect without a certificate. */
record ProtectedLinks(PeerTls peers, GroupTls group) implements PeerTls, GroupTls {
    @Override
    public Optional<String> verifyIdentity(ChannelPipeline pipeline, PeerIdentity claimed) {
        Channel channel = pipeline.channel();
        return pipeline.get(SslHandler.class) == null
                        && !Origin.isThisMachine(channel.remoteAddress(), channel.localAddress())
                ? Optional.of("the node is in protected mode; give all nodes the same SECRET")
                : peers.verifyIdentity(pipeline, claimed);
    }

    @Override
    public boolean acceptsPlaintext(SocketAddress remote, SocketAddress local) {
        return Origin.isThisMachine(remote, local) && group.acceptsPlaintext(remote, local);
    }

    @Override
    public Future<NetSocket> dial(
            String peerId, HostPort address, Function<Optional<ClientSSLOptions>, Future<NetSocket>> attempt) {
        return peers.dial(peerId, address, attempt);
    }

    @Override
    public void accept(ChannelPipeline pipeline) {
        peers.accept(pipeline);
    }

    @Override
    public Optional<SSLEngine> clientEngine(String controllerId) {
        return group.clientEngine(controllerId);
    }

    @Override
    public void fallBackToPlaintext(String controllerId, Throwable failure) throws ConnectException {
        group.fallBackToPlaintext(controllerId, failure);
    }

    @Override
    public Optional<SSLEngine> serverEngine() {
        return group.serverEngine();
    }

    @Override
    public boolean allowsPlaintext() {
        return group.allowsPlaintext();
    }

    @Override
    public boolean authenticates(SSLSession session, String controllerId) {
        return group.authenticates(session, controllerId);
    }

    @Override
    public void rejected(SocketAddress from, Throwable failure) {
        group.rejected(from, failure);
    }
}
