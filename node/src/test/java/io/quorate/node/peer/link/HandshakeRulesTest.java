package io.quorate.node.peer.link;

import static io.quorate.node.peer.link.TestPeer.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.RejectReason;
import io.quorate.node.peer.link.Handshake.Hello;
import io.quorate.node.peer.link.Handshake.Rejection;
import io.quorate.node.peer.link.Handshake.Welcome;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class HandshakeRulesTest {
    private static final PeerIdentity W2 = worker("w2");

    private static PeerIdentity in(Optional<UUID> cluster, UUID disk, long incarnation) {
        return new PeerIdentity(cluster, "w1", PeerRole.WORKER, disk, incarnation);
    }

    private static Handshake response(PeerIdentity initiator, Optional<PeerIdentity> present) {
        return HandshakeRules.respond(new Hello(1, 1, initiator, "w2"), W2, present);
    }

    private static RejectReason reason(Handshake response) {
        return ((Rejection) response).reason();
    }

    @Test
    void aNewerNodeThatOffersThisVersionIsAccepted() {
        assertThat(HandshakeRules.respond(new Hello(1, 2, worker("w1"), "w2"), W2, Optional.empty()))
                .isEqualTo(new Welcome(1, W2));
    }

    @Test
    void aNodeThatOffersOnlyOtherVersionsIsRejected() {
        assertThat(reason(HandshakeRules.respond(new Hello(0, 0, worker("w1"), "w2"), W2, Optional.empty())))
                .isEqualTo(RejectReason.INCOMPATIBLE_VERSION);
        assertThat(HandshakeRules.respond(new Hello(2, 3, worker("w1"), "w2"), W2, Optional.empty()))
                .isEqualTo(new Rejection(
                        RejectReason.INCOMPATIBLE_VERSION,
                        "worker w2 supports protocol version 1, but worker w1 supports versions 2"
                                + " to 3; upgrade one release at a time"));
    }

    @Test
    void aNodeOfAnotherClusterIsRejected() {
        Handshake response = response(in(Optional.of(new UUID(9, 9)), new UUID(1, 1), 1), Optional.empty());
        assertThat(reason(response)).isEqualTo(RejectReason.OTHER_CLUSTER);
    }

    @Test
    void aNodeWithoutAClusterIsAcceptedInBothDirections() {
        PeerIdentity fresh = in(Optional.empty(), new UUID(1, 1), 1);
        assertThat(response(fresh, Optional.empty())).isInstanceOf(Welcome.class);
        assertThat(HandshakeRules.respond(new Hello(1, 1, W2, "w1"), fresh, Optional.empty()))
                .isInstanceOf(Welcome.class);
    }

    @Test
    void aHelloForAnotherNodeIsRejected() {
        Handshake response = HandshakeRules.respond(new Hello(1, 1, worker("w1"), "w3"), W2, Optional.empty());
        assertThat(response)
                .isEqualTo(new Rejection(
                        RejectReason.WRONG_TARGET, "this is worker w2, not w3; the address is stale or wrong"));
    }

    @Test
    void onlyTheSameDiskWithTheSameOrANewerIncarnationReplacesAConnection() {
        Optional<UUID> cluster = Optional.of(TestPeer.CLUSTER);
        UUID disk = new UUID(1, 1);
        Optional<PeerIdentity> present = Optional.of(in(cluster, disk, 5));
        assertThat(response(in(cluster, disk, 6), present)).isInstanceOf(Welcome.class);
        assertThat(response(in(cluster, disk, 5), present)).isInstanceOf(Welcome.class);
        assertThat(reason(response(in(cluster, disk, 4), present))).isEqualTo(RejectReason.DUPLICATE);
        assertThat(reason(response(in(cluster, new UUID(2, 2), 6), present))).isEqualTo(RejectReason.DUPLICATE);
    }

    @Test
    void theInitiatorValidatesTheWelcome() {
        Hello sent = new Hello(1, 1, worker("w1"), "w2");
        assertThat(HandshakeRules.validate(new Welcome(1, W2), sent)).isEmpty();
        assertThat(HandshakeRules.validate(new Welcome(2, W2), sent).map(Rejection::reason))
                .contains(RejectReason.INCOMPATIBLE_VERSION);
        assertThat(HandshakeRules.validate(new Welcome(0, W2), sent).map(Rejection::reason))
                .contains(RejectReason.INCOMPATIBLE_VERSION);
        assertThat(HandshakeRules.validate(new Welcome(1, worker("w3")), sent).map(Rejection::reason))
                .contains(RejectReason.WRONG_TARGET);
        PeerIdentity stranger = new PeerIdentity(Optional.of(new UUID(9, 9)), "w2", PeerRole.WORKER, new UUID(1, 1), 1);
        assertThat(HandshakeRules.validate(new Welcome(1, stranger), sent).map(Rejection::reason))
                .contains(RejectReason.OTHER_CLUSTER);
    }
}
