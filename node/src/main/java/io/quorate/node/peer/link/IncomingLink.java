package io.quorate.node.peer.link;

import io.quorate.api.Bytes;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.RejectReason;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.frame.FrameQueue;
import io.quorate.node.peer.link.Handshake.Hello;
import io.quorate.node.peer.link.Handshake.Rejection;
import io.quorate.node.peer.link.Handshake.Welcome;
import io.vertx.core.Future;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An accepted connection from a peer. */
final class IncomingLink implements PeerConnection.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(IncomingLink.class);

    private final LinkEnvironment environment;
    private final IncomingLinks all;
    private final Transport transport;
    private final FrameQueue queue = new FrameQueue();
    private final PeerConnection connection;
    private Optional<PeerIdentity> peer = Optional.empty();
    private boolean closing;

    IncomingLink(LinkEnvironment environment, IncomingLinks all, Transport transport) {
        this.environment = environment;
        this.all = all;
        this.transport = transport;
        this.connection = new PeerConnection(environment, transport, queue, this);
    }

    /** The peer's identity, once the handshake has succeeded. */
    Optional<PeerIdentity> peer() {
        return peer;
    }

    long queuedBytes() {
        return queue.queuedBytes();
    }

    boolean send(Bytes payload) {
        boolean queued = queue.offer(
                new Frame(Frame.Kind.REPLY, payload), environment.settings().maxQueuedBytes());
        connection.wake();
        return queued;
    }

    void tick() {
        connection.tick();
    }

    void close(String reason) {
        connection.close(reason);
    }

    Future<Void> closeGracefully() {
        closing = true;
        return connection.closeGracefully();
    }

    @Override
    public void arrived(Frame frame) {
        if (closing) {
            return;
        }
        if (peer.isEmpty()) {
            handleHello(frame);
        } else if (frame.kind() == Frame.Kind.REQUEST) {
            environment.events().received(peer.get(), false, frame.payload());
        } else {
            connection.close("received a " + frame.kind() + " frame instead of a request");
        }
    }

    private void handleHello(Frame frame) {
        if (!(HandshakeCodec.decode(frame).orElse(null) instanceof Hello hello)) {
            connection.close("the first frame is not a valid handshake");
            return;
        }
        Optional<String> identityError = transport.verifyIdentity(hello.self());
        if (identityError.isPresent()) {
            connection.reject(new Rejection(RejectReason.OTHER, identityError.get()));
            return;
        }
        switch (all.respond(hello)) {
            case Welcome welcome -> accept(hello.self(), welcome);
            case Rejection rejection -> connection.reject(rejection);
            case Hello _ -> throw new IllegalStateException("HELLO is not a valid handshake reply");
        }
    }

    private void accept(PeerIdentity initiator, Welcome welcome) {
        peer = Optional.of(initiator);
        all.established(this, initiator);
        Future<Void> _ = connection.sendHandshake(welcome);
        connection.establish();
        LOG.debug(
                "Peer {} connected from {}, incarnation {}",
                initiator.id(),
                transport.remote(),
                initiator.incarnation());
    }

    @Override
    public void lost(String reason) {
        all.lost(this);
        String peerName = peer.map(identity -> "peer " + identity.id()).orElse("an unidentified peer");
        boolean closedByPeer = peer.isPresent() && reason.equals(PeerConnection.CLOSED_BY_PEER);
        if (closing || closedByPeer) {
            return;
        }
        if (environment.logThrottle().isNew("from " + peerName + " " + reason)) {
            LOG.info("Closed the connection of {} from {}: {}", peerName, transport.remote(), reason);
        }
    }
}
