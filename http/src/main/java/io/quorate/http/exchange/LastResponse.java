package io.quorate.http.exchange;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import io.quorate.platform.net.HalfClose;

/** Closes a connection whose input has ended, once every complete request has its response. Confined to the event loop. */
final class LastResponse extends ChannelDuplexHandler implements HalfClose.Listener {
    private final Channel channel;
    private final HalfClose halfClose;
    private final ClientConnection client;
    private long requests;
    private long responses;
    private long activeNanos = System.nanoTime();
    private boolean isStreaming;
    private boolean isInputClosed;

    private LastResponse(Channel channel, ClientConnection client) {
        this.channel = channel;
        this.client = client;
        this.halfClose = new HalfClose(channel, this);
    }

    /** Call it after the TLS handler has been added, if there is one. */
    static void install(Channel channel, ClientConnection client) {
        channel.pipeline().addBefore("handler", "lastResponse", new LastResponse(channel, client));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof LastHttpContent) {
            activeNanos = isIdle() ? System.nanoTime() : activeNanos;
            requests++;
        }
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof HttpObject
                && !(message instanceof HttpResponse head && head.status().equals(HttpResponseStatus.CONTINUE))) {
            activeNanos = System.nanoTime();
            isStreaming = !(message instanceof LastHttpContent);
            responses += isStreaming ? 0 : 1;
        }
        var _ = context.write(message, promise);
        if (message instanceof LastHttpContent && isIdle()) {
            halfClose.resume();
            closeIfDone();
        }
    }

    @Override
    public boolean isIdle() {
        return responses >= requests;
    }

    @Override
    public void inputClosed() {
        if (!isInputClosed && !isIdle() && channel.isWritable() && halfClose.mayHaveTimedOut(activeNanos)) {
            client.mayHaveLeft = true;
            if (System.nanoTime() - activeNanos > HalfClose.GIVE_UP_NANOS) {
                // A watch never ends, and the requests behind the current one must not start.
                requests = isStreaming ? responses : responses + 1;
            }
        }
        isInputClosed = true;
        closeIfDone();
    }

    private void closeIfDone() {
        if (halfClose.isDrained() && isIdle()) {
            channel.eventLoop().execute(() -> {
                var _ = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
            });
        }
    }
}
