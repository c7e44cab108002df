package io.quorate.resp;

import io.netty.buffer.ByteBuf;
import io.quorate.core.redis.Reply;
import io.quorate.resp.execution.Deliveries;
import io.quorate.resp.protocol.ReplyBuffer;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import java.util.concurrent.TimeUnit;

/** Writes the replies of one connection to its socket, one chunk at a time. Confined to the event loop. */
final class SocketWriter {
    interface Listener {
        /** A write of this many bytes begins. */
        void writing(int bytes);

        /** Continues with the input during a write: the client may read nothing until its commands have been received. */
        void resume();

        /** A write has ended. */
        void written();
    }

    private final NetSocketInternal socket;
    private final Deliveries deliveries;
    private final Listener listener;
    private final ReplyBuffer buffer;
    private final Runnable flusher;
    private boolean flushScheduled;
    private boolean isHeld;
    private boolean isClosed;
    private boolean isWriting;
    private int writingBytes;

    SocketWriter(NetSocketInternal socket, Context context, Deliveries deliveries, Listener listener) {
        this.socket = socket;
        this.deliveries = deliveries;
        this.listener = listener;
        this.buffer = new ReplyBuffer(socket.channelHandlerContext().alloc());
        Handler<Void> flush = _ -> flush();
        this.flusher = () -> ((ContextInternal) context).dispatch(flush);
    }

    /** See {@link ReplyBuffer#add}. */
    void add(Reply reply, int version, long memoryBytes, int receivers, long followingBytes) {
        buffer.add(reply, version, memoryBytes, receivers, followingBytes);
        deliveries.buffered(reply);
        scheduleFlush();
    }

    /** While this is set, no write begins. */
    void hold(boolean held) {
        isHeld = held;
        scheduleFlush();
    }

    boolean isWriting() {
        return isWriting;
    }

    /** Whether the socket has accepted all replies. */
    boolean isIdle() {
        return buffer.isEmpty() && !isWriting;
    }

    /** The memory of the replies that the socket has not accepted. */
    long bytes() {
        return buffer.bytes() + writingBytes;
    }

    long bytesWithoutFirstLarge() {
        return bytes() - buffer.firstLargeBytes();
    }

    /** Discards the replies, because the socket has closed. */
    void closed() {
        isClosed = true;
        buffer.clear();
    }

    /** Coalesces the replies of one event loop iteration into one write. */
    private void scheduleFlush() {
        if (!flushScheduled && !isHeld && !isClosed) {
            flushScheduled = true;
            socket.channelHandlerContext().executor().execute(flusher);
        }
    }

    private void flush() {
        flushScheduled = false;
        if (isHeld || buffer.isEmpty()) {
            return;
        }
        if (!isWriting) {
            write(buffer.take());
        }
        if (isWriting) {
            listener.resume();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The timer only queues a task.
    private void write(ByteBuf chunk) {
        isWriting = true;
        writingBytes = chunk.readableBytes();
        listener.writing(writingBytes);
        if (buffer.isEmpty()) {
            deliveries.writing();
        }
        socket.writeMessage(chunk).onComplete(result -> {
            if (result.succeeded()) {
                deliveries.written();
            }
            isWriting = false;
            writingBytes = 0;
            if (buffer.firstLargeBytes() > 0) {
                // Unlike a task, a timer lets the event loop poll its sockets first, even if it is due.
                socket.channelHandlerContext().executor().schedule(this::scheduleFlush, 0, TimeUnit.NANOSECONDS);
            } else if (!buffer.isEmpty()) {
                scheduleFlush();
            }
            listener.written();
        });
    }
}
