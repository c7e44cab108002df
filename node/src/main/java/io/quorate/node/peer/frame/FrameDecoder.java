package io.quorate.node.peer.frame;

import io.quorate.api.Bytes;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Reassembles the frames of one connection from chunks of any size.
 *
 * <p>Call {@link #add}, then {@link #next} until it needs more data. An invalid frame fails the decoder permanently. It
 * buffers at most one chunk and one payload. Not thread-safe.
 */
public final class FrameDecoder {
    public sealed interface Decoded {
        record Complete(Frame frame) implements Decoded {}

        record NeedsMore() implements Decoded {}

        record Invalid(String reason) implements Decoded {}
    }

    private static final Decoded NEEDS_MORE = new Decoded.NeedsMore();
    private static final byte[] NONE = new byte[0];

    private final byte[] header = new byte[FrameCodec.HEADER_BYTES];
    private int headerFilled;
    private byte[] payload = NONE;
    private int payloadFilled;
    private Optional<Decoded> invalid = Optional.empty();

    private Buffer chunk = Buffer.buffer();
    private int position;

    private int maxPayloadBytes;

    public FrameDecoder(int maxHandshakeBytes) {
        maxPayloadBytes = maxHandshakeBytes;
    }

    /** Sets the payload limit for all following frames. */
    public void handshakeDone(int maxBytes) {
        maxPayloadBytes = maxBytes;
    }

    /** Adds received bytes. The previous chunk must have been consumed. */
    public void add(Buffer next) {
        if (position < chunk.length() && invalid.isEmpty()) {
            throw new IllegalStateException("The previous chunk has unread bytes");
        }
        chunk = next;
        position = 0;
    }

    public Decoded next() {
        if (invalid.isPresent()) {
            return invalid.get();
        }
        if (headerFilled < header.length) {
            headerFilled += copyInto(header, headerFilled);
            if (headerFilled < header.length) {
                return NEEDS_MORE;
            }
            invalid = headerError();
            if (invalid.isPresent()) {
                return invalid.get();
            }
            payload = new byte[length()];
            payloadFilled = 0;
        }
        payloadFilled += copyInto(payload, payloadFilled);
        return payloadFilled < payload.length ? NEEDS_MORE : finish();
    }

    private int copyInto(byte[] target, int filled) {
        int count = Math.min(target.length - filled, chunk.length() - position);
        if (count > 0) {
            chunk.getBytes(position, position + count, target, filled);
            position += count;
        }
        return count;
    }

    private Decoded finish() {
        if (FrameCodec.checksum(header, payload) != ByteBuffer.wrap(header).getInt(FrameCodec.CHECKSUM_OFFSET)) {
            Decoded error = new Decoded.Invalid("checksum mismatch");
            invalid = Optional.of(error);
            return error;
        }
        Frame frame = new Frame(kind().orElseThrow(), Bytes.wrap(payload));
        headerFilled = 0;
        payload = NONE;
        payloadFilled = 0;
        return new Decoded.Complete(frame);
    }

    private Optional<Decoded> headerError() {
        int length = length();
        if (length < 0 || length > maxPayloadBytes) {
            return Optional.of(new Decoded.Invalid("length of " + Integer.toUnsignedString(length)
                    + " bytes exceeds the limit of " + maxPayloadBytes));
        }
        if (kind().isEmpty()) {
            return Optional.of(new Decoded.Invalid("unknown kind " + unsigned(FrameCodec.KIND_OFFSET)));
        }
        if (unsigned(FrameCodec.VERSION_OFFSET) != FrameCodec.VERSION) {
            return Optional.of(new Decoded.Invalid(
                    "version is " + unsigned(FrameCodec.VERSION_OFFSET) + ", expected " + FrameCodec.VERSION));
        }
        return Optional.empty();
    }

    private int length() {
        return ByteBuffer.wrap(header).getInt(0);
    }

    private Optional<Frame.Kind> kind() {
        return Frame.Kind.ofCode(unsigned(FrameCodec.KIND_OFFSET));
    }

    private int unsigned(int offset) {
        return Byte.toUnsignedInt(header[offset]);
    }
}
