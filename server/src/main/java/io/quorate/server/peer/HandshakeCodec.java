package io.quorate.server.peer;

import io.quorate.api.Bytes;
import io.quorate.server.peer.frame.Frame;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/**
 * Encodes the payloads of handshake frames. Integers are big-endian; sizes are in bytes.
 * <pre>
 * HELLO      magic (4), min version (1), max version (1), identity, target ID (string)
 * WELCOME    magic (4), negotiated version (1), identity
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

    private HandshakeCodec() {}

    static Frame encode(Handshake handshake) {
        return switch (handshake) {
            case Handshake.Hello hello -> frame(Frame.Kind.HELLO, encodeHello(hello));
            case Handshake.Welcome welcome -> frame(Frame.Kind.WELCOME, encodeWelcome(welcome));
            case Handshake.Rejection rejection -> frame(Frame.Kind.REJECTION, encodeRejection(rejection));
        };
    }

    /** Returns empty if the frame is malformed or not a handshake frame. */
    static Optional<Handshake> decode(Frame frame) {
        ByteBuffer in = frame.payload().asBuffer();
        try {
            return in.getInt() == MAGIC ? decodeBody(frame.kind(), in) : Optional.empty();
        } catch (BufferUnderflowException | CharacterCodingException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<Handshake> decodeBody(Frame.Kind kind, ByteBuffer in) throws CharacterCodingException {
        return switch (kind) {
            case HELLO -> decodeHello(in);
            case WELCOME -> decodeWelcome(in);
            case REJECTION ->
                Optional.of(new Handshake.Rejection(RejectReason.ofCode(unsigned(in)), printable(text(in))));
            case PING, REQUEST, REPLY -> Optional.empty();
        };
    }

    private static Optional<Handshake> decodeHello(ByteBuffer in) throws CharacterCodingException {
        int min = unsigned(in);
        int max = unsigned(in);
        Optional<PeerIdentity> self = identity(in);
        String target = text(in);
        return ProtocolVersions.isValid(min, max) && PeerIdentity.isValidId(target)
                ? self.map(who -> new Handshake.Hello(new ProtocolVersions(min, max), who, target))
                : Optional.empty();
    }

    private static Optional<Handshake> decodeWelcome(ByteBuffer in) throws CharacterCodingException {
        int version = unsigned(in);
        return identity(in).map(who -> new Handshake.Welcome(version, who));
    }

    private static ByteBuffer encodeHello(Handshake.Hello hello) {
        ByteBuffer out = newPayload();
        out.put((byte) hello.versions().min());
        out.put((byte) hello.versions().max());
        put(hello.self(), out);
        put(hello.targetId(), out);
        return out;
    }

    private static ByteBuffer encodeWelcome(Handshake.Welcome welcome) {
        ByteBuffer out = newPayload();
        out.put((byte) welcome.version());
        put(welcome.self(), out);
        return out;
    }

    private static ByteBuffer encodeRejection(Handshake.Rejection rejection) {
        ByteBuffer out = newPayload();
        out.put((byte) rejection.reason().code());
        put(truncate(rejection.detail()), out);
        return out;
    }

    private static ByteBuffer newPayload() {
        return ByteBuffer.allocate(PeerLimits.MAX_HANDSHAKE_BYTES).putInt(MAGIC);
    }

    private static Frame frame(Frame.Kind kind, ByteBuffer body) {
        byte[] payload = new byte[body.position()];
        body.flip().get(payload);
        return new Frame(kind, Bytes.wrap(payload));
    }

    private static void put(PeerIdentity identity, ByteBuffer out) {
        out.put((byte) (identity.clusterUuid().isPresent() ? 1 : 0));
        put(identity.clusterUuid().orElse(new UUID(0, 0)), out);
        out.put((byte) identity.role().code());
        put(identity.diskUuid(), out);
        out.putLong(identity.incarnation());
        put(identity.id(), out);
    }

    private static Optional<PeerIdentity> identity(ByteBuffer in) throws CharacterCodingException {
        int hasCluster = unsigned(in);
        UUID cluster = uuid(in);
        Optional<PeerRole> role = PeerRole.ofCode(unsigned(in));
        UUID disk = uuid(in);
        long incarnation = in.getLong();
        String id = text(in);
        if (hasCluster > 1 || !PeerIdentity.isValidId(id)) {
            return Optional.empty();
        }
        Optional<UUID> clusterUuid = hasCluster == 1 ? Optional.of(cluster) : Optional.empty();
        return role.map(known -> new PeerIdentity(clusterUuid, id, known, disk, incarnation));
    }

    private static void put(UUID uuid, ByteBuffer out) {
        out.putLong(uuid.getMostSignificantBits());
        out.putLong(uuid.getLeastSignificantBits());
    }

    private static UUID uuid(ByteBuffer in) {
        return new UUID(in.getLong(), in.getLong());
    }

    private static void put(String text, ByteBuffer out) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        out.putShort((short) utf8.length);
        out.put(utf8);
    }

    /** Replaces control characters to prevent log injection. */
    private static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    private static String text(ByteBuffer in) throws CharacterCodingException {
        int length = Short.toUnsignedInt(in.getShort());
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer utf8 = in.slice(in.position(), length);
        in.position(in.position() + length);
        return StandardCharsets.UTF_8.newDecoder().decode(utf8).toString();
    }

    private static String truncate(String detail) {
        String truncated = detail;
        while (truncated.getBytes(StandardCharsets.UTF_8).length > PeerLimits.MAX_DETAIL_BYTES) {
            truncated = truncated.substring(0, truncated.length() * 3 / 4);
        }
        return truncated;
    }

    private static int unsigned(ByteBuffer in) {
        return Byte.toUnsignedInt(in.get());
    }
}
