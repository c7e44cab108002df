package io.quorate.node.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPipeline;
import io.quorate.core.worker.health.PeerProbes.Segments;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.PeerTls;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.frame.FrameCodec;
import io.quorate.node.peer.frame.FrameDecoder;
import io.quorate.node.peer.frame.FrameDecoder.Decoded;
import io.quorate.platform.fault.InjectedFaults;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Sends and receives encoded frames on a socket. */
final class TcpTransport implements Transport {
    private final NetSocketInternal socket;
    private final PeerTls tls;
    private final FrameDecoder decoder = new FrameDecoder(PeerLimits.MAX_HANDSHAKE_BYTES);
    private boolean open = true;
    private String closeReason = PeerConnection.CLOSED_BY_PEER;

    TcpTransport(NetSocket socket, PeerTls tls) {
        this.socket = (NetSocketInternal) socket;
        this.tls = tls;
    }

    /** Wraps an incoming socket and enables TLS on it. */
    static TcpTransport accepted(NetSocket socket, PeerTls tls) {
        TcpTransport transport = new TcpTransport(socket, tls);
        tls.accept(transport.pipeline());
        return transport;
    }

    private ChannelPipeline pipeline() {
        return socket.channelHandlerContext().pipeline();
    }

    @Override
    public void start(Receiver receiver) {
        socket.handler(chunk -> read(chunk, receiver));
        socket.exceptionHandler(failure -> closeReason = PeerConnection.reason(failure));
        socket.closeHandler(_ -> receiver.lost(closeReason));
    }

    private void read(Buffer chunk, Receiver receiver) {
        if (!open || closeIfPartitioned()) {
            return;
        }
        receiver.bytesReceived();
        decoder.add(chunk);
        while (open) {
            switch (decoder.next()) {
                case Decoded.Complete complete -> receiver.arrived(complete.frame());
                case Decoded.NeedsMore _ -> {
                    return;
                }
                case Decoded.Invalid invalid -> {
                    close();
                    receiver.lost("invalid frame: " + invalid.reason());
                }
            }
        }
    }

    private boolean closeIfPartitioned() {
        if (InjectedFaults.isPartitioned()) {
            close();
            return true;
        }
        return false;
    }

    @Override
    public void handshakeDone() {
        decoder.handshakeDone(PeerLimits.MAX_FRAME_BYTES);
    }

    @Override
    public Future<Void> write(List<Frame> frames) {
        if (closeIfPartitioned()) {
            return Future.succeededFuture();
        }
        ByteBuf out = socket.channelHandlerContext().alloc().directBuffer(FrameCodec.sizeBytes(frames));
        frames.forEach(frame -> FrameCodec.encode(frame, out));
        return socket.writeMessage(out);
    }

    @Override
    public void close() {
        open = false;
        // NetSocket.close would wait for pending writes, which the peer may never read.
        ChannelFuture _ = socket.channelHandlerContext().close();
    }

    @Override
    public Optional<String> verifyIdentity(PeerIdentity claimed) {
        return tls.verifyIdentity(pipeline(), claimed);
    }

    @Override
    public String remote() {
        return String.valueOf(socket.remoteAddress());
    }

    @Override
    public Segments segments() {
        return TcpInfo.segments(pipeline().channel());
    }

    @Override
    public OptionalLong deliveredIfBacklogged() {
        return TcpInfo.deliveredIfBacklogged(pipeline().channel());
    }
}
