package io.quorate.node.peer.link;

import io.quorate.api.Bytes;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.MalformedException;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.RejectReason;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.link.Handshake.Hello;
import io.quorate.node.peer.link.Handshake.Rejection;
import io.quorate.node.peer.link.Handshake.Welcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Encodes the payloads of handshake frames. Integers are big-endian; sizes are in bytes.
 * <pre>
 * HELLO      magic (4), min version (1), max version (1), identity, target ID (string)
 * WELCOME    magic (4), chosen version (1), identity
 * REJECTION  magic (4), reason (1), detail (string)
 * identity   has cluster (1), cluster UUID or zeros (16), role (1), disk UUID (16), incarnation (8), ID (string)
 * string     length (2), UTF-8
 * </pre>
 *
 * <p>New fields may only be appended, and readers ignore trailing bytes, so every version can decode the handshake of
 * every other version and reject it with a reason.
 */
final class HandshakeCodec {
    /** "QRTM" in ASCII. */
    static final int MAGIC = 0x5152_544D;

    /** Their codes count from 1. */
    private static final List<PeerRole> ROLES = List.of(PeerRole.values());

    /** Their codes count from 0. */
    private static final List<RejectReason> REASONS = List.of(RejectReason.values());

    private HandshakeCodec() {}

    static Frame encode(Handshake handshake) {
        ByteWriter out = new ByteWriter();
        out.fixed32(MAGIC);
        Frame.Kind kind = switch (handshake) {
            case Hello(int minVersion, int maxVersion, PeerIdentity self, String targetId) -> {
                out.u8(minVersion);
                out.u8(maxVersion);
                writeIdentity(out, self);
                writeText(out, targetId);
                yield Frame.Kind.HELLO;
            }
            case Welcome(int version, PeerIdentity self) -> {
                out.u8(version);
                writeIdentity(out, self);
                yield Frame.Kind.WELCOME;
            }
            case Rejection(RejectReason reason, String detail) -> {
                out.u8(REASONS.indexOf(reason));
                writeText(out, truncate(detail));
                yield Frame.Kind.REJECTION;
            }
        };
        return new Frame(kind, out.toBytes());
    }

    /** Returns empty if the frame is malformed or not a handshake frame. */
    static Optional<Handshake> decode(Frame frame) {
        ByteReader in = new ByteReader(frame.payload());
        try {
            return in.fixed32() == MAGIC ? Optional.of(readBody(frame.kind(), in)) : Optional.empty();
        } catch (MalformedException | IllegalArgumentException malformed) {
            // The constructor of PeerIdentity validates its arguments.
            return Optional.empty();
        }
    }

    private static Handshake readBody(Frame.Kind kind, ByteReader in) {
        return switch (kind) {
            case HELLO -> new Hello(in.u8(), in.u8(), readIdentity(in), readId(in));
            case WELCOME -> new Welcome(in.u8(), readIdentity(in));
            case REJECTION -> {
                int code = in.u8();
                RejectReason reason = code < REASONS.size() ? REASONS.get(code) : RejectReason.OTHER;
                yield new Rejection(reason, printable(readText(in)));
            }
            case PING, REQUEST, REPLY -> throw in.malformed("not a handshake frame");
        };
    }

    private static void writeIdentity(ByteWriter out, PeerIdentity identity) {
        out.flag(identity.clusterUuid().isPresent());
        out.uuid(identity.clusterUuid().orElse(new UUID(0, 0)));
        out.u8(ROLES.indexOf(identity.role()) + 1);
        out.uuid(identity.diskUuid());
        out.fixed64(identity.incarnation());
        writeText(out, identity.id());
    }

    private static PeerIdentity readIdentity(ByteReader in) {
        boolean hasCluster = in.flag();
        UUID cluster = in.uuid();
        PeerRole role = in.constant("role", 1, ROLES);
        UUID disk = in.uuid();
        long incarnation = in.fixed64();
        return new PeerIdentity(
                hasCluster ? Optional.of(cluster) : Optional.empty(), readId(in), role, disk, incarnation);
    }

    private static String readId(ByteReader in) {
        return Optional.of(readText(in))
                .filter(PeerIdentity::isValidId)
                .orElseThrow(() -> in.malformed("invalid node ID"));
    }

    private static void writeText(ByteWriter out, String text) {
        Bytes utf8 = Bytes.wrap(text.getBytes(StandardCharsets.UTF_8));
        out.u8(utf8.length() >> Byte.SIZE);
        out.u8(utf8.length());
        out.raw(utf8);
    }

    private static String readText(ByteReader in) {
        byte[] utf8 = new byte[(in.u8() << Byte.SIZE) | in.u8()];
        for (int i = 0; i < utf8.length; i++) {
            utf8[i] = (byte) in.u8();
        }
        return Bytes.wrap(utf8).asUtf8().orElseThrow(() -> in.malformed("invalid UTF-8"));
    }

    /** Replaces control characters to prevent log injection. */
    private static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    private static String truncate(String detail) {
        String truncated = detail;
        while (truncated.getBytes(StandardCharsets.UTF_8).length > PeerLimits.MAX_DETAIL_BYTES) {
            truncated = truncated.substring(0, truncated.length() * 3 / 4);
        }
        return truncated;
    }
}
