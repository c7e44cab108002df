package io.quorate.resp;

import io.quorate.core.redis.Reply;
import io.quorate.platform.net.HalfClose;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.execution.Deliveries;
import io.quorate.resp.execution.Disconnect;
import io.vertx.core.net.NetSocket;
import java.util.concurrent.TimeUnit;

/**
 * Decides which replies a client still gets after it has closed its sending side, and closes the socket after them (ADR 133).
 * Confined to the event loop.
 */
final class LastReplies {
    private static final Reply ABANDONED = new Reply.ErrorReply(
            "ERR the client closed its sending side while it waited, as after a timeout; the outcome of its remaining commands is unknown");

    /** How long a client that has probably given up still gets the replies to its commands in flight. */
    private static final long LAST_REPLY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final NetSocket socket;
    private final HalfClose halfClose;
    private final ClientState client;
    private final Pipeline pipeline;
    private final SocketWriter out;
    private final Deliveries deliveries;
    private boolean isCutShort;
    private boolean isClosing;

    LastReplies(
            NetSocket socket,
            HalfClose halfClose,
            ClientState client,
            Pipeline pipeline,
            SocketWriter out,
            Deliveries deliveries) {
        this.socket = socket;
        this.halfClose = halfClose;
        this.client = client;
        this.pipeline = pipeline;
        this.out = out;
        this.deliveries = deliveries;
    }

    private Disconnect disconnect() {
        return client.gateway.disconnect;
    }

    /** Whether the client gets no further replies. */
    boolean isCutShort() {
        return isCutShort;
    }

    /**
     * A client that closes with unread replies resets the connection, so one that holds up a write is still there.
     *
     * @param waitingSinceNanos the time of the last output, or of the input that the oldest pending command came with
     * @param activeNanos the time of the last input or output
     */
    void inputClosed(boolean isIdle, long waitingSinceNanos, long activeNanos) {
        if (!disconnect().isInputClosed()) {
            disconnect()
                    .inputClosed(
                            !isIdle && !out.isWriting() && halfClose.mayHaveTimedOut(waitingSinceNanos), activeNanos);
            if (disconnect().isAbandoned()) {
                pipeline.queues.abandon();
            }
        }
    }

    /** A blocked command has ended without a reply, so any later reply would be taken for that one. */
    void replyOmitted() {
        if (disconnect().isInputClosed()) {
            isCutShort = true;
            pipeline.queues.abandon();
        }
    }

    /** No further command starts for a client that has probably given up. As in Redis, a blocked one gets no reply. */
    void closeIfAbandoned(boolean isIdle, long activeNanos) {
        if (!disconnect().isInputClosed() || !disconnect().isAbandoned() || !out.isIdle()) {
            return;
        }
        if (isCutShort || client.blocking.isBlocked()) {
            close();
        } else if (!isIdle
                && (pipeline.isEmpty()
                        || pipeline.queues.isStopped()
                        || System.nanoTime() - activeNanos > LAST_REPLY_NANOS)) {
            out.add(ABANDONED, client.protocol, 0, 1, 0);
            isCutShort = true;
        }
    }

    /** An element that was written after the end of the input is delivered only if the client has not rejected it. */
    void close() {
        if (deliveries.isEmpty() || !disconnect().hasWrittenAfterInput()) {
            socket.close();
        } else if (!isClosing) {
            isClosing = true;
            halfClose.closeVerified(deliveries::closed);
        }
    }
}
