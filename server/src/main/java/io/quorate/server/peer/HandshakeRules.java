package io.quorate.server.peer;

import io.quorate.server.peer.Handshake.Hello;
import io.quorate.server.peer.Handshake.Rejection;
import io.quorate.server.peer.Handshake.Welcome;
import java.util.Optional;
import java.util.OptionalInt;

/** Who talks to whom: the decisions of both sides of a handshake. */
final class HandshakeRules {
    private HandshakeRules() {}

    /**
     * The acceptor's answer to a greeting.
     *
     * @param connected who holds a connection of the dialler's id already
     */
    static Handshake respond(
            Hello hello, PeerIdentity self, ProtocolVersions versions, Optional<PeerIdentity> connected) {
        OptionalInt version = versions.newestCommon(hello.versions());
        if (version.isEmpty()) {
            return new Rejection(
                    RejectReason.INCOMPATIBLE_VERSION,
                    describe(self) + " speaks protocol " + versions + ", " + describe(hello.self()) + " speaks "
                            + hello.versions() + ": upgrade one release at a time");
        }
        if (!self.mayShareClusterWith(hello.self())) {
            return otherCluster(self, hello.self());
        }
        if (!hello.targetId().equals(self.id())) {
            return new Rejection(
                    RejectReason.WRONG_TARGET,
                    "this is " + describe(self) + ", not " + hello.targetId() + ": an address is out of date or wrong");
        }
        if (connected.isPresent() && !hello.self().replaces(connected.get())) {
            return duplicate(hello.self(), connected.get());
        }
        return new Welcome(version.getAsInt(), self);
    }

    /** What the dialler has against the one who welcomed it, or empty when it has nothing. */
    static Optional<Rejection> validate(Welcome welcome, Hello sent) {
        PeerIdentity peer = welcome.self();
        if (!peer.mayShareClusterWith(sent.self())) {
            return Optional.of(otherCluster(peer, sent.self()));
        }
        if (!peer.id().equals(sent.targetId())) {
            return Optional.of(new Rejection(
                    RejectReason.WRONG_TARGET,
                    describe(peer) + " answered where " + sent.targetId() + " was expected"));
        }
        if (welcome.version() < sent.versions().min()
                || welcome.version() > sent.versions().max()) {
            return Optional.of(new Rejection(
                    RejectReason.INCOMPATIBLE_VERSION,
                    describe(peer) + " chose protocol version " + welcome.version() + ", offered were "
                            + sent.versions()));
        }
        return Optional.empty();
    }

    private static Rejection otherCluster(PeerIdentity acceptor, PeerIdentity initiator) {
        return new Rejection(
                RejectReason.OTHER_CLUSTER,
                describe(acceptor) + " belongs to " + cluster(acceptor) + ", " + describe(initiator) + " to "
                        + cluster(initiator)
                        + ": give the process its own cluster's addresses or an empty data folder");
    }

    private static Rejection duplicate(PeerIdentity initiator, PeerIdentity connected) {
        return new Rejection(
                RejectReason.DUPLICATE,
                "a process with the id " + initiator.id() + " is connected already (disk " + connected.diskUuid()
                        + ", incarnation " + connected.incarnation() + "; the refused one: disk " + initiator.diskUuid()
                        + ", incarnation " + initiator.incarnation() + "): stop one or give it another id");
    }

    private static String cluster(PeerIdentity identity) {
        return identity.clusterUuid().map(uuid -> "cluster " + uuid).orElse("no cluster");
    }

    private static String describe(PeerIdentity identity) {
        return (identity.role() == PeerRole.WORKER ? "worker " : "controller ") + identity.id();
    }
}
