package io.quorate.platform.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.AbstractSniHandler;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.quorate.api.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Detects from its first bytes whether a new connection uses TLS or plaintext. */
final class TlsDetector extends OptionalSslHandler {
    /** It includes the wait in the {@link HandshakeQueue}. */
    private static final long HANDSHAKE_TIMEOUT_MILLIS = 60_000;

    /** How long a rejected client has to read the error before the connection is closed. */
    private static final long LINGER_MILLIS = 1_000;

    private static final int RECORD_HEADER_BYTES = 5;
    private static final int MAX_HELLO_BYTES = 1 << 16;
    private static final long HELLO_TIMEOUT_MILLIS = 10_000;

    private final NodeTls nodeTls;
    private final HandshakeQueue handshakes;
    private final SslContext usual;
    private final Optional<SslContext> ofNodes;
    private final Predicate<Channel> allowsPlaintext;
    private final Bytes rejection;

    /** @param ofNodes replaces the usual context if the client sends the server name of nodes */
    TlsDetector(
            NodeTls nodeTls,
            HandshakeQueue handshakes,
            SslContext usual,
            Optional<SslContext> ofNodes,
            Predicate<Channel> allowsPlaintext,
            Bytes rejection) {
        super(usual);
        this.nodeTls = nodeTls;
        this.handshakes = handshakes;
        this.usual = usual;
        this.ofNodes = ofNodes;
        this.allowsPlaintext = allowsPlaintext;
        this.rejection = rejection;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
        if (ofNodes.isPresent() && in.readableBytes() >= RECORD_HEADER_BYTES && SslHandler.isEncrypted(in, false)) {
            context.pipeline().replace(this, context.name(), new CertificateSelector(ofNodes.get()));
        } else {
            super.decode(context, in, out);
        }
    }

    /** Chooses between the certificates for clients and for nodes by the server name in the client's first message. */
    private final class CertificateSelector extends AbstractSniHandler<Boolean> {
        private final SslContext nodes;

        CertificateSelector(SslContext nodes) {
            super(MAX_HELLO_BYTES, HELLO_TIMEOUT_MILLIS);
            this.nodes = nodes;
        }

        @Override
        protected Future<Boolean> lookup(ChannelHandlerContext context, @Nullable String name) {
            return context.executor().newSucceededFuture(ClusterSecret.SERVER_NAME.equals(name));
        }

        @Override
        protected void onLookupComplete(ChannelHandlerContext context, @Nullable String name, Future<Boolean> isNode) {
            if (isNode.getNow()) {
                context.channel().attr(Subject.TRUSTED_KINDS).set(null);
            }
            context.pipeline().replace(this, context.name(), newSslHandler(context, isNode.getNow() ? nodes : usual));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            var _ = context.close();
        }
    }

    @Override
    protected SslHandler newSslHandler(ChannelHandlerContext context, SslContext tls) {
        SslHandler handler = tls.newHandler(context.alloc(), handshakes.executorFor(context.channel()));
        handler.setHandshakeTimeoutMillis(HANDSHAKE_TIMEOUT_MILLIS);
        var _ = handler.handshakeFuture().addListener(done -> {
            if (!done.isSuccess()) {
                nodeTls.rejected(context.channel().remoteAddress(), done.cause());
            }
        });
        // Hides handshake failures from the protocol handler, which would log them as errors.
        context.pipeline().addAfter(context.name(), "tls-errors", new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext own, Throwable failure) {
                if (handler.handshakeFuture().isSuccess()) {
                    own.fireExceptionCaught(failure);
                } else {
                    var _ = own.close();
                }
            }
        });
        return handler;
    }

    @Override
    protected @Nullable ChannelHandler newNonSslHandler(ChannelHandlerContext context) {
        return allowsPlaintext.test(context.channel()) ? null : new PlaintextRejector();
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
