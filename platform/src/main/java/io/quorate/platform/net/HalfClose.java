package io.quorate.platform.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.unix.RawUnixChannelOption;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a connection writable after its client has closed the sending side, as {@code nc -N} does. Only a reset in response
 * to a later write tells such a client from one that has closed both sides.
 *
 * <p>Netty's TLS engine closes in both directions when it reads a {@code close_notify}. So the last byte of a record that may
 * be one is held back until the client has all its replies, or more input arrives. Confined to the event loop.
 */
public final class HalfClose extends ChannelInboundHandlerAdapter {
    /** A client that closes within this time of its request has not timed out. */
    private static final long PROMPT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A client that closes after this long without input or output has probably given up. */
    public static final long GIVE_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** How long a handshake may still take after the end of the input. */
    private static final long HANDSHAKE_MILLIS = 2_000;

    /** The time that a reset has to arrive. */
    private static final long RESET_MILLIS = 200;

    /** The offset of {@code tcpi_last_data_recv} in Linux's {@code struct tcp_info}. */
    private static final int LAST_DATA_RECEIVED = 52;

    private static final RawUnixChannelOption TCP_INFO =
            new RawUnixChannelOption("TCP_INFO_HEAD", 6, 11, LAST_DATA_RECEIVED + Integer.BYTES);

    public interface Listener {
        /** Whether the replies to all requests that have arrived are written. */
        boolean isIdle();

        /** The client sends nothing more. This is called again if some input was {@linkplain #isDrained held back}. */
        void inputClosed();
    }

    private final Channel channel;
    private final Listener listener;
    private final @Nullable TlsRecords records;
    private @Nullable ByteBuf held;
    private boolean isClosed;
    private boolean awaitsHandshake;

    /** Call it after the TLS handler has been added, if there is one. */
    public HalfClose(Channel channel, Listener listener) {
        this.channel = channel;
        this.listener = listener;
        this.records = channel.pipeline().get(OptionalSslHandler.class) == null ? null : new TlsRecords();
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        channel.pipeline().addFirst(this);
    }

    /** Whether all input has been passed on, and no more will come. */
    public boolean isDrained() {
        return isClosed && held == null;
    }

    /**
     * Whether the client may have closed because it timed out. The kernel also knows the time for which this process was paused.
     *
     * @param waitingSinceNanos when its oldest request without a reply was read, or its last reply written
     */
    public boolean mayHaveTimedOut(long waitingSinceNanos) {
        ByteBuffer info = channel.isOpen() && channel.localAddress() instanceof InetSocketAddress
                ? channel.config().getOption(TCP_INFO)
                : null;
        long sinceInputMillis =
                info == null ? 0 : info.order(ByteOrder.nativeOrder()).getInt(LAST_DATA_RECEIVED);
        return Math.max(System.nanoTime() - waitingSinceNanos, TimeUnit.MILLISECONDS.toNanos(sinceInputMillis))
                > PROMPT_NANOS;
    }

    /** Closes the connection, and first runs the step if the client has accepted everything that was written. */
    public void closeVerified(Runnable ifAccepted) {
        Runnable verify = () -> {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            if (tls != null) {
                var _ = tls.closeOutbound();
            }
            var _ = ((DuplexChannel) channel).shutdownOutput().addListener(done -> {
                if (done.isSuccess()) {
                    ifAccepted.run();
                }
                var _ = channel.close();
            });
        };
        var _ = channel.eventLoop().schedule(verify, RESET_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** The listener may have become idle. */
    public void resume() {
        if (held != null) {
            channel.eventLoop()
                    .execute(() -> afterHandshake(() -> {
                        if (listener.isIdle()) {
                            release();
                        }
                    }));
        }
    }

    private void release() {
        ByteBuf last = held;
        held = null;
        ChannelHandlerContext context = channel.pipeline().context(this);
        if (last != null && context != null) {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            context.fireChannelRead(last).fireChannelReadComplete();
            if (isClosed || (tls != null && tls.sslCloseFuture().isDone())) {
                reportClose();
            }
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (held != null) {
            ByteBuf last = held;
            held = null;
            context.fireChannelRead(last);
        }
        if (records != null && message instanceof ByteBuf input && records.mayEndWithCloseNotify(input)) {
            int last = input.writerIndex() - 1;
            held = Unpooled.wrappedBuffer(new byte[] {input.getByte(last)});
            input.writerIndex(last);
            resume();
        }
        context.fireChannelRead(message);
    }

    /** The decoders must not see the event, at which they discard their input. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof ChannelInputShutdownEvent)) {
            context.fireUserEventTriggered(event);
            return;
        }
        afterHandshake(this::reportClose);
        if (awaitsHandshake) {
            Runnable expire = () -> {
                if (!isClosed) {
                    var _ = channel.close();
                }
            };
            var _ = channel.eventLoop().schedule(expire, HANDSHAKE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Input that follows a handshake is decoded only after the handshake's tasks, which run on another thread. */
    private void afterHandshake(Runnable step) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        awaitsHandshake = tls != null && !tls.handshakeFuture().isDone();
        if (tls != null && awaitsHandshake) {
            var _ = tls.handshakeFuture().addListener(_ -> channel.eventLoop().execute(step));
        } else {
            step.run();
        }
    }

    private void reportClose() {
        isClosed = true;
        if (channel.isOpen()) {
            listener.inputClosed();
        }
    }

    /** Netty would take a failed read for the end of the input. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        context.fireExceptionCaught(failure);
        if (failure instanceof IOException) {
            var _ = context.close();
        }
    }
}
