package io.quorate.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.quorate.api.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Detects from its first bytes whether a new connection uses TLS or plaintext. */
final class TlsDetector extends OptionalSslHandler {
    /** Handshake cryptography takes milliseconds, so it runs off the event loop. */
    private static final Executor HANDSHAKES = Thread::startVirtualThread;

    /** How long a rejected client has to read the error before the connection is closed. */
    private static final long LINGER_MILLIS = 1_000;

    private final NodeTls nodeTls;
    private final Bytes rejection;

    TlsDetector(NodeTls nodeTls, SslContext context, Bytes rejection) {
        super(context);
        this.nodeTls = nodeTls;
        this.rejection = rejection;
    }

    @Override
    protected SslHandler newSslHandler(ChannelHandlerContext context, SslContext tls) {
        SslHandler handler = tls.newHandler(context.alloc(), HANDSHAKES);
        var _ = handler.handshakeFuture().addListener(done -> {
            if (!done.isSuccess()) {
                nodeTls.rejected(context.channel().remoteAddress(), done.cause());
            }
        });
        context.pipeline().addAfter(context.name(), "tls-errors", new HandshakeErrorFilter(handler));
        return handler;
    }

    /** Hides handshake failures from the protocol handler, which would log them as errors. */
    private static final class HandshakeErrorFilter extends ChannelInboundHandlerAdapter {
        private final SslHandler tls;

        HandshakeErrorFilter(SslHandler tls) {
            this.tls = tls;
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            if (tls.handshakeFuture().isSuccess()) {
                context.fireExceptionCaught(failure);
            } else {
                var _ = context.close();
            }
        }
    }

    @Override
    protected @Nullable ChannelHandler newNonSslHandler(ChannelHandlerContext context) {
        return nodeTls.allowPlaintext(context.channel()) ? null : new PlaintextRejector();
    }

    /** Sends the rejection and discards all input. */
    private final class PlaintextRejector extends ChannelInboundHandlerAdapter {
        private static final String HEALTH_CHECK = "GET /livez ";

        private boolean logged;

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            ByteBuf text = Unpooled.wrappedBuffer(rejection.asBuffer());
            var _ = context.writeAndFlush(text).addListener(_ -> {
                var _ = ((DuplexChannel) context.channel()).shutdownOutput();
            });
            var _ = context.executor()
                    .schedule(
                            () -> {
                                var _ = context.close();
                            },
                            LINGER_MILLIS,
                            TimeUnit.MILLISECONDS);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (!logged && !isHealthCheck(message)) {
                nodeTls.rejected(context.channel().remoteAddress(), "TLS is required, but the client sent plaintext");
            }
            logged = true;
            ReferenceCountUtil.release(message);
        }

        /**
         * The container health check cannot use TLS. It treats the rejection as success, and must not flood the log.
         */
        private static boolean isHealthCheck(Object message) {
            return message instanceof ByteBuf bytes
                    && bytes.toString(
                                    bytes.readerIndex(),
                                    Math.min(bytes.readableBytes(), HEALTH_CHECK.length()),
                                    StandardCharsets.US_ASCII)
                            .equals(HEALTH_CHECK);
        }
    }
}
