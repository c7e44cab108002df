package io.quorate.node.peer.link;

import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.frame.FrameCodec;
import io.quorate.node.peer.frame.FrameDecoder;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The beginning of a peer's connection, as seen by a process that has no links yet.
 *
 * @param targetId the worker that the peer expects to reach; empty if the peer uses TLS
 */
public record Greeting(Optional<String> targetId) {
    private static final short TLS_HANDSHAKE = 0x1603;

    /** Returns empty if the connection is not a peer's. */
    public static Optional<Greeting> read(InputStream in) throws IOException {
        byte[] header = in.readNBytes(FrameCodec.HEADER_BYTES);
        if (header.length < FrameCodec.HEADER_BYTES) {
            return Optional.empty();
        }
        if (ByteBuffer.wrap(header).getShort() == TLS_HANDSHAKE) {
            return Optional.of(new Greeting(Optional.empty()));
        }
        FrameDecoder decoder = new FrameDecoder(PeerLimits.MAX_HANDSHAKE_BYTES);
        decoder.add(Buffer.buffer(header));
        if (decoder.next() instanceof FrameDecoder.Decoded.NeedsMore) {
            decoder.add(Buffer.buffer(in.readNBytes(ByteBuffer.wrap(header).getInt())));
            if (decoder.next() instanceof FrameDecoder.Decoded.Complete(var frame)
                    && HandshakeCodec.decode(frame).orElse(null) instanceof Handshake.Hello hello) {
                return Optional.of(new Greeting(Optional.of(hello.targetId())));
            }
        }
        return Optional.empty();
    }
}
