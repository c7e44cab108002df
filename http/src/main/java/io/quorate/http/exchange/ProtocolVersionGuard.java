package io.quorate.http.exchange;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;

/**
 * Marks requests with an unknown protocol version as malformed, so that they get a problem response instead of Vert.x's
 * 501 without a body.
 */
@ChannelHandler.Sharable
final class ProtocolVersionGuard extends ChannelInboundHandlerAdapter {
    private static final ProtocolVersionGuard INSTANCE = new ProtocolVersionGuard();

    private ProtocolVersionGuard() {}

    static void install(ChannelPipeline pipeline) {
        pipeline.addAfter("httpDecoder", "protocolVersionGuard", INSTANCE);
    }

    /** Vert.x compares versions by identity, so it would not recognize an equal version with a different spelling. */
    @Override
    @SuppressWarnings("ReferenceEquality")
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest request
                && request.protocolVersion() != HttpVersion.HTTP_1_1
                && request.protocolVersion() != HttpVersion.HTTP_1_0) {
            if (request.decoderResult().isSuccess()) {
                request.setDecoderResult(DecoderResult.failure(
                        new IllegalArgumentException("protocol version " + request.protocolVersion())));
            }
            // The response inherits the request's version, which must be a supported one.
            request.setProtocolVersion(HttpVersion.HTTP_1_1);
        }
        context.fireChannelRead(message);
    }
}
