package io.quorate.node.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.frame.FrameCodecTest;
import io.quorate.node.peer.frame.FrameDecoder;
import io.quorate.node.peer.frame.FrameDecoder.Decoded;
import io.quorate.platform.net.HostPort;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;

/** A peer on a plain socket, which lets a test send arbitrary bytes. */
final class RawPeer implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 20_000;

    private final Socket socket;
    private final FrameDecoder decoder = new FrameDecoder(PeerLimits.MAX_HANDSHAKE_BYTES);

    private RawPeer(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        decoder.add(Buffer.buffer());
    }

    static RawPeer dial(HostPort address) {
        try {
            return new RawPeer(new Socket(address.host(), address.port()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static ServerSocket listen() {
        try {
            ServerSocket server = new ServerSocket(0);
            server.setSoTimeout(TIMEOUT_MILLIS);
            return server;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static HostPort addressOf(ServerSocket server) {
        return new HostPort("127.0.0.1", server.getLocalPort());
    }

    /** Accepts a connection and completes the handshake. */
    static RawPeer welcome(ServerSocket server, PeerIdentity self) {
        try {
            RawPeer peer = new RawPeer(server.accept());
            peer.next();
            peer.send(FrameCodecTest.encoded(HandshakeCodec.encode(new Handshake.Welcome(1, self))));
            peer.decoder.handshakeDone(PeerLimits.MAX_FRAME_BYTES);
            return peer;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Connects and completes the handshake. */
    static RawPeer linked(HostPort address, PeerIdentity self, String targetId) {
        RawPeer peer = dial(address);
        peer.send(FrameCodecTest.encoded(HandshakeCodec.encode(new Handshake.Hello(1, 1, self, targetId))));
        assertThat(peer.next().kind()).isEqualTo(Frame.Kind.WELCOME);
        peer.decoder.handshakeDone(PeerLimits.MAX_FRAME_BYTES);
        return peer;
    }

    void send(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns false if the other end has closed the connection. */
    boolean trySend(byte[] bytes) {
        try {
            send(bytes);
            return true;
        } catch (UncheckedIOException closed) {
            return false;
        }
    }

    /** The next frame that arrives. */
    Frame next() {
        while (true) {
            switch (decoder.next()) {
                case Decoded.Complete complete -> {
                    return complete.frame();
                }
                case Decoded.Invalid invalid -> throw new AssertionError(invalid.reason());
                case Decoded.NeedsMore _ -> decoder.add(Buffer.buffer(read()));
            }
        }
    }

    private byte[] read() {
        try {
            byte[] bytes = new byte[4_096];
            int count = socket.getInputStream().read(bytes);
            if (count < 0) {
                throw new AssertionError("The connection was closed");
            }
            return java.util.Arrays.copyOf(bytes, count);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Waits until the other end closes; what still arrives is skipped. */
    void awaitClosed() {
        try {
            socket.getInputStream().skipNBytes(Long.MAX_VALUE);
        } catch (java.io.EOFException | SocketException closed) {
            return;
        } catch (IOException failure) {
            throw new AssertionError("The connection stays open", failure);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
