package io.quorate.node.peer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.quorate.core.cluster.LoopId;
import io.quorate.platform.net.HostPort;
import io.quorate.platform.net.Origin;
import io.quorate.platform.tls.NodeTls;
import io.quorate.platform.tls.Subject;
import io.vertx.core.Future;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.function.Function;

/**
 * Mutual TLS for peer links: whom a node accepts on them.
 *
 * @param tls empty for plaintext
 * @param isProtected whether only this machine may connect without a certificate
 */
public record PeerTls(Optional<NodeTls> tls, boolean isProtected) {
    /**
     * Opens a connection to a worker; over TLS it fails if a different node responds.
     *
     * @param attempt connects with the given TLS options, or in plaintext if they are empty
     */
    public Future<NetSocket> dial(
            String peerId, HostPort address, Function<Optional<ClientSSLOptions>, Future<NetSocket>> attempt) {
        Subject worker =
                new Subject(Subject.Kind.WORKER, LoopId.processOf(peerId).id());
        return tls.map(own -> own.connector(peer -> peer.covers(worker))
                        .open(address.toString(), attempt)
                        .compose(socket -> admitted(own, socket)))
                .orElseGet(() -> attempt.apply(Optional.empty()));
    }

    private static Future<NetSocket> admitted(NodeTls own, NetSocket socket) {
        if (socket.isSsl()
                || own.allowPlaintext(
                        ((NetSocketInternal) socket).channelHandlerContext().channel())) {
            return Future.succeededFuture(socket);
        }
        return socket.close().transform(_ -> Future.failedFuture("TLS became required while connecting"));
    }

    /** Enables TLS on an accepted connection. Called before the first read. */
    public void accept(ChannelPipeline pipeline) {
        tls.filter(NodeTls::ready).ifPresent(own -> own.addPeerDetector(pipeline));
    }

    /** Checks the claimed identity against the client certificate; returns the reason for rejection, if any. */
    public Optional<String> verifyIdentity(ChannelPipeline pipeline, PeerIdentity claimed) {
        if (pipeline.get(SslHandler.class) == null) {
            Channel channel = pipeline.channel();
            return isProtected && !Origin.isThisMachine(channel.remoteAddress(), channel.localAddress())
                    ? Optional.of("the node is in protected mode; give all nodes the same SECRET")
                    : tls.filter(NodeTls::required).map(_ -> "TLS is required; start the connecting node with TLS_DIR");
        }
        Subject self = claimed.role() == PeerRole.WORKER
                ? new Subject(
                        Subject.Kind.WORKER, LoopId.processOf(claimed.id()).id())
                : new Subject(Subject.Kind.CONTROLLER, claimed.id());
        Optional<Subject> presented = Subject.at(pipeline);
        return presented.filter(subject -> subject.covers(self)).isPresent()
                ? Optional.empty()
                : Optional.of("the peer claims to be " + self + " but presented "
                        + presented
                                .map(subject -> "the certificate of " + subject)
                                .orElse("no certificate"));
    }
}
