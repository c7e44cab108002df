package io.quorate.node.peer.link;

import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.RejectReason;
import io.quorate.node.peer.frame.FrameCodec;
import io.quorate.node.peer.link.Handshake.Hello;
import io.quorate.node.peer.link.Handshake.Rejection;
import io.quorate.node.peer.link.Handshake.Welcome;
import java.util.Optional;

/** The checks that each side of a handshake performs. */
final class HandshakeRules {
    private HandshakeRules() {}

    /**
     * Returns the acceptor's reply to a hello.
     *
     * @param connected the peer that is already connected under the initiator's ID, if any
     */
    static Handshake respond(Hello hello, PeerIdentity self, Optional<PeerIdentity> connected) {
        if (FrameCodec.VERSION < hello.minVersion() || FrameCodec.VERSION > hello.maxVersion()) {
            String offered = hello.minVersion() == hello.maxVersion()
                    ? "version " + hello.minVersion()
                    : "versions " + hello.minVersion() + " to " + hello.maxVersion();
            return new Rejection(
                    RejectReason.INCOMPATIBLE_VERSION,
                    describe(self) + " supports protocol version " + FrameCodec.VERSION + ", but "
                            + describe(hello.self()) + " supports " + offered + "; upgrade one release at a time");
        }
        if (!self.mayShareClusterWith(hello.self())) {
            return otherCluster(self, hello.self());
        }
        if (!hello.targetId().equals(self.id())) {
            return new Rejection(
                    RejectReason.WRONG_TARGET,
                    "this is " + describe(self) + ", not " + hello.targetId() + "; the address is stale or wrong");
        }
        if (connected.isPresent() && !hello.self().replaces(connected.get())) {
            return duplicate(hello.self(), connected.get());
        }
        return new Welcome(FrameCodec.VERSION, self);
    }

    /** Returns the initiator's reason to reject a welcome, or empty if it is acceptable. */
    static Optional<Rejection> validate(Welcome welcome, Hello sent) {
        PeerIdentity peer = welcome.self();
        if (!peer.mayShareClusterWith(sent.self())) {
            return Optional.of(otherCluster(peer, sent.self()));
        }
        if (!peer.id().equals(sent.targetId())) {
            return Optional.of(new Rejection(
                    RejectReason.WRONG_TARGET, describe(peer) + " responded instead of " + sent.targetId()));
        }
        if (welcome.version() != FrameCodec.VERSION) {
            return Optional.of(new Rejection(
                    RejectReason.INCOMPATIBLE_VERSION,
                    describe(peer) + " chose protocol version " + welcome.version() + ", outside the offered version "
                            + FrameCodec.VERSION));
        }
        return Optional.empty();
    }

    private static Rejection otherCluster(PeerIdentity acceptor, PeerIdentity initiator) {
        return new Rejection(
                RejectReason.OTHER_CLUSTER,
                describe(acceptor) + " belongs to " + cluster(acceptor) + ", but " + describe(initiator)
                        + " belongs to " + cluster(initiator)
                        + "; correct the node's addresses or start it with an empty data directory");
    }

    private static Rejection duplicate(PeerIdentity initiator, PeerIdentity connected) {
        return new Rejection(
                RejectReason.DUPLICATE,
                "a node with ID " + initiator.id() + " is already connected (disk " + connected.diskUuid()
                        + ", incarnation " + connected.incarnation() + "; rejected: disk " + initiator.diskUuid()
                        + ", incarnation " + initiator.incarnation() + "); stop one of them or change its ID");
    }

    private static String cluster(PeerIdentity identity) {
        return identity.clusterUuid().map(uuid -> "cluster " + uuid).orElse("no cluster");
    }

    private static String describe(PeerIdentity identity) {
        return (identity.role() == PeerRole.WORKER ? "worker " : "controller ") + identity.id();
    }
}
