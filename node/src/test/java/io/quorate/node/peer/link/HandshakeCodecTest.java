package io.quorate.node.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.RejectReason;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.link.Handshake.Hello;
import io.quorate.node.peer.link.Handshake.Rejection;
import io.quorate.node.peer.link.Handshake.Welcome;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class HandshakeCodecTest {
    private static final UUID CLUSTER = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");
    private static final UUID DISK = UUID.fromString("ffeeddcc-bbaa-9988-7766-554433221100");
    private static final PeerIdentity WORKER = new PeerIdentity(Optional.of(CLUSTER), "w1", PeerRole.WORKER, DISK, 258);
    private static final PeerIdentity FRESH =
            new PeerIdentity(Optional.empty(), "zürich", PeerRole.CONTROLLER, DISK, -1);
    private static final List<Handshake> HANDSHAKES = List.of(
            new Hello(1, 2, WORKER, "w2"),
            new Hello(200, 255, FRESH, "w2"),
            new Welcome(2, WORKER),
            new Welcome(1, FRESH),
            new Rejection(RejectReason.WRONG_TARGET, "this is worker w3"),
            new Rejection(RejectReason.OTHER, ""));

    private static String hex(Handshake handshake) {
        return HexFormat.of()
                .formatHex(HandshakeCodec.encode(handshake).payload().toArray());
    }

    @Test
    void theHandshakeMatchesTheGoldenBytes() {
        String worker = "01" + "00112233445566778899aabbccddeeff" + "01" + "ffeeddccbbaa99887766554433221100"
                + "0000000000000102" + "0002" + "7731";
        assertThat(hex(new Hello(1, 2, WORKER, "w2"))).isEqualTo("5152544d" + "01" + "02" + worker + "0002" + "7732");
        assertThat(hex(new Welcome(2, WORKER))).isEqualTo("5152544d" + "02" + worker);
        assertThat(hex(new Welcome(2, FRESH)))
                .isEqualTo("5152544d" + "02" + "00" + "00000000000000000000000000000000" + "02"
                        + "ffeeddccbbaa99887766554433221100" + "ffffffffffffffff" + "0007" + "7ac3bc72696368");
        assertThat(hex(new Rejection(RejectReason.DUPLICATE, "no"))).isEqualTo("5152544d" + "04" + "0002" + "6e6f");
        assertThat(RejectReason.values())
                .extracting(reason -> hex(new Rejection(reason, "")).substring(8, 10) + " " + reason)
                .containsExactly(
                        "00 OTHER", "01 OTHER_CLUSTER", "02 INCOMPATIBLE_VERSION", "03 WRONG_TARGET", "04 DUPLICATE");
    }

    @Test
    void everyHandshakeMessageRoundTrips() {
        for (Handshake handshake : HANDSHAKES) {
            assertThat(HandshakeCodec.decode(HandshakeCodec.encode(handshake))).contains(handshake);
        }
    }

    @Test
    void aTruncatedHandshakeIsRejected() {
        for (Handshake handshake : HANDSHAKES) {
            Frame whole = HandshakeCodec.encode(handshake);
            for (int length = 0; length < whole.payload().length(); length++) {
                assertThat(HandshakeCodec.decode(
                                new Frame(whole.kind(), whole.payload().slice(0, length))))
                        .isEmpty();
            }
        }
    }

    @Test
    void fieldsThatALaterVersionAppendsAreSkipped() {
        for (Handshake handshake : HANDSHAKES) {
            Frame frame = HandshakeCodec.encode(handshake);
            byte[] longer = new byte[frame.payload().length() + 9];
            frame.payload().copyTo(longer, 0);
            assertThat(HandshakeCodec.decode(new Frame(frame.kind(), Bytes.wrap(longer))))
                    .contains(handshake);
        }
    }

    @Test
    void aWrongMagicNumberIsRejected() {
        for (Handshake handshake : HANDSHAKES) {
            Frame frame = HandshakeCodec.encode(handshake);
            byte[] other = frame.payload().toArray();
            other[0] ^= 1;
            assertThat(HandshakeCodec.decode(new Frame(frame.kind(), Bytes.wrap(other))))
                    .isEmpty();
        }
    }

    @Test
    void aFrameOfAnotherKindIsNotAHandshake() {
        Bytes payload = HandshakeCodec.encode(HANDSHAKES.getFirst()).payload();
        assertThat(HandshakeCodec.decode(new Frame(Frame.Kind.REQUEST, payload)))
                .isEmpty();
    }

    @Test
    void anIdWithAControlCharacterIsRejected() {
        Frame frame = HandshakeCodec.encode(new Welcome(1, WORKER));
        byte[] bytes = frame.payload().toArray();
        bytes[bytes.length - 1] = '\n';
        assertThat(HandshakeCodec.decode(new Frame(frame.kind(), Bytes.wrap(bytes))))
                .isEmpty();
    }

    @Test
    void aDetailIsTruncatedAndSanitized() {
        Rejection rejection = new Rejection(RejectReason.OTHER, "line\n" + "ü".repeat(1_000));
        Rejection read = (Rejection)
                HandshakeCodec.decode(HandshakeCodec.encode(rejection)).orElseThrow();
        assertThat(read.detail()).startsWith("line?ü").doesNotContain("\n").hasSizeBetween(100, 256);
    }

    @Test
    void anUnknownReasonIsDecodedAsOther() {
        Frame frame = HandshakeCodec.encode(new Rejection(RejectReason.DUPLICATE, "new reason"));
        byte[] bytes = frame.payload().toArray();
        bytes[4] = 77;
        assertThat(HandshakeCodec.decode(new Frame(frame.kind(), Bytes.wrap(bytes))))
                .contains(new Rejection(RejectReason.OTHER, "new reason"));
    }
}
