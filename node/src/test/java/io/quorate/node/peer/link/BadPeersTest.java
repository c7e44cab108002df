package io.quorate.node.peer.link;

import static io.quorate.node.peer.link.TestPeer.ANY_PORT;
import static io.quorate.node.peer.link.TestPeer.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.node.peer.LinkState;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerNetwork;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.PeerTls;
import io.quorate.node.peer.RejectReason;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.frame.FrameCodecTest;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A peer that violates the protocol affects only its own connection. */
class BadPeersTest {
    private final Loop loop = new Loop();
    private final PeerNetwork network = new TcpPeerNetwork(
            loop.vertx(), PeerSettings.standard(), new Random(1), new PeerTls(Optional.empty(), false));
    private final TestPeer w2 = new TestPeer(loop, worker("w2"));
    private final TestPeer w1 = new TestPeer(loop, worker("w1"));

    @BeforeEach
    void linkTwoGoodOnes() {
        w2.open(network, Optional.of(ANY_PORT));
        w1.open(network, Optional.of(ANY_PORT)).linkedTo(w2);
    }

    @AfterEach
    void closeLoop() {
        loop.close();
    }

    private void assertTheGoodOnesAreStillLinked() {
        int before = w2.messages().size();
        assertThat(w1.request("w2", "still here")).isTrue();
        w2.awaitMessages(before + 1);
        assertThat(w1.count(LinkState.Disconnected.class, "w2")).isZero();
    }

    private static byte[] request(String text) {
        return FrameCodecTest.encoded(new Frame(Frame.Kind.REQUEST, Bytes.utf8(text)));
    }

    @Test
    void garbageClosesOnlyItsConnectionWithOneLogLine() {
        try (CapturedLog log = new CapturedLog(IncomingLink.class)) {
            for (int attempt = 0; attempt < 3; attempt++) {
                try (RawPeer browser = RawPeer.dial(w2.address())) {
                    browser.send("GET / HTTP/1.1\r\nHost: w2\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    browser.awaitClosed();
                }
            }
            assertTheGoodOnesAreStillLinked();
            assertThat(log.with("invalid frame"))
                    .hasSize(1)
                    .first()
                    .asString()
                    .contains("an unidentified peer from 127.0.0.1");
        }
    }

    @Test
    void aMessageBeforeTheHandshakeIsNotDelivered() {
        try (RawPeer rude = RawPeer.dial(w2.address())) {
            rude.send(request("no handshake"));
            rude.awaitClosed();
        }
        assertThat(w2.messages()).isEmpty();
        assertTheGoodOnesAreStillLinked();
    }

    @Test
    void aFlippedBitClosesTheConnectionWithoutDeliveringTheMessage() {
        try (RawPeer w3 = RawPeer.linked(w2.address(), worker("w3"), "w2")) {
            byte[] flipped = request("flipped");
            flipped[flipped.length - 3] ^= 4;
            w3.send(request("good"));
            w3.send(flipped);
            w3.send(request("behind it"));
            w3.awaitClosed();
        }
        assertThat(w2.texts()).containsExactly("good");
        assertTheGoodOnesAreStillLinked();
    }

    @Test
    void aReplyOnAnIncomingConnectionClosesIt() {
        try (RawPeer w3 = RawPeer.linked(w2.address(), worker("w3"), "w2")) {
            w3.send(FrameCodecTest.encoded(new Frame(Frame.Kind.REPLY, Bytes.utf8("wrong way"))));
            w3.awaitClosed();
        }
        assertThat(w2.messages()).isEmpty();
    }

    @Test
    void aRequestOnAnOutgoingConnectionClosesIt() throws IOException {
        try (ServerSocket server = RawPeer.listen()) {
            loop.run(() -> w1.links().addresses(Map.of("w3", RawPeer.addressOf(server))));
            try (RawPeer w3 = RawPeer.welcome(server, worker("w3"))) {
                w3.send(request("wrong way"));
                w1.await(LinkState.Disconnected.class, "w3", 1);
            }
        }
        assertThat(w1.messages()).isEmpty();
    }

    @Test
    void aMessageSentByteByByteIsReassembled() {
        try (RawPeer w3 = RawPeer.linked(w2.address(), worker("w3"), "w2")) {
            for (byte each : request("trickle")) {
                w3.send(new byte[] {each});
            }
            w2.awaitMessages(1);
        }
        assertThat(w2.texts()).containsExactly("trickle");
    }

    @Test
    void aRejectionIsSentToTheInitiatorAndLogged() {
        PeerIdentity stranger = new PeerIdentity(Optional.of(new UUID(9, 9)), "w9", PeerRole.WORKER, new UUID(1, 1), 1);
        try (CapturedLog log = new CapturedLog(IncomingLink.class);
                RawPeer w9 = RawPeer.dial(w2.address())) {
            w9.send(FrameCodecTest.encoded(HandshakeCodec.encode(new Handshake.Hello(1, 1, stranger, "w2"))));
            Handshake response = HandshakeCodec.decode(w9.next()).orElseThrow();
            assertThat(((Handshake.Rejection) response).reason()).isEqualTo(RejectReason.OTHER_CLUSTER);
            w9.awaitClosed();
            Loop.eventually(
                    "the rejection is logged", () -> !log.with("OTHER_CLUSTER").isEmpty());
            assertThat(log.with("OTHER_CLUSTER")).hasSize(1).first().asString().contains("worker w9");
        }
    }

    @Test
    void aWelcomeFromTheWrongNodeIsRejected() throws IOException {
        try (ServerSocket server = RawPeer.listen()) {
            loop.run(() -> w1.links().addresses(Map.of("w3", RawPeer.addressOf(server))));
            try (RawPeer impostor = RawPeer.welcome(server, worker("w4"))) {
                w1.await(LinkState.Rejected.class, "w3", 1);
                impostor.awaitClosed();
            }
        }
    }

    @Test
    void aPartialMessageIsDiscardedWhenItsConnectionIsLost() {
        byte[] bytes = request("cut off");
        try (RawPeer w3 = RawPeer.linked(w2.address(), worker("w3"), "w2")) {
            w3.send(java.util.Arrays.copyOf(bytes, bytes.length - 1));
        }
        try (RawPeer w3 = RawPeer.linked(w2.address(), worker("w3"), "w2")) {
            w3.send(request("whole"));
            w2.awaitMessages(1);
        }
        assertThat(w2.texts()).containsExactly("whole");
    }

    @Test
    void aMessageThatCannotBeProcessedClosesItsConnection() {
        w2.onRequest((_, payload) -> {
            if (payload.equals(Bytes.utf8("poison"))) {
                throw new IllegalStateException("planted");
            }
        });
        loop.run(() -> {
            w1.links().request("w2", Bytes.utf8("poison"));
            w1.links().request("w2", Bytes.utf8("behind it"));
        });
        w1.await(LinkState.Disconnected.class, "w2", 1);
        assertThat(w2.texts()).containsExactly("poison");
        w1.await(LinkState.Connected.class, "w2", 2);
    }
}
