package io.quorate.node.peer.link;

import io.quorate.api.Bytes;
import io.quorate.core.worker.health.PeerProbes.Segments;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.frame.FrameQueue;
import io.quorate.node.peer.link.Handshake.Rejection;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One open connection, with its send queue and keepalive.
 *
 * <p>Until {@link #establish}, only handshake frames are sent. Afterwards the frames queued in one event loop iteration
 * are written together. At most one write is in flight, so the backlog of a slow peer stays in the size-limited queue.
 */
final class PeerConnection implements Transport.Receiver {
    /** The link that owns the connection. */
    interface Listener {
        /** A frame other than a ping arrived. */
        void arrived(Frame frame);

        /** The connection was closed. Called exactly once, and last. */
        void lost(String reason);
    }

    static final String CLOSED_BY_PEER = "the peer closed the connection";

    private static final String CLOSED_LOCALLY = "closed by this node";

    /** The prefix that Netty adds to an operating system error. */
    private static final Pattern SYSTEM_CALL = Pattern.compile("^\\w+\\(\\.\\.\\) failed[^:]*: ");

    /** Operating system errors for a peer that closed the connection with unread data. */
    private static final Set<String> CONNECTION_RESETS =
            Set.of("Connection reset by peer", "Connection reset", "Broken pipe");

    private static final Frame PING = new Frame(Frame.Kind.PING, Bytes.EMPTY);

    private final LinkEnvironment environment;
    private final Transport transport;
    private final FrameQueue queue;
    private final Listener listener;
    private final Promise<Void> closed = Promise.promise();

    private boolean open = true;
    private boolean established;
    private boolean draining;
    private boolean flushScheduled;
    private boolean writing;

    private boolean bytesReceived;
    private boolean sentSinceTick;
    private int readIdleTicks;
    private int writeIdleTicks;
    private int handshakeTicks;
    private int slowTicks;
    private OptionalLong deliveredBytes = OptionalLong.empty();

    PeerConnection(LinkEnvironment environment, Transport transport, FrameQueue queue, Listener listener) {
        this.environment = environment;
        this.transport = transport;
        this.queue = queue;
        this.listener = listener;
        transport.start(this);
    }

    /** Describes a connection failure for the log. */
    static String reason(Throwable failure) {
        String message =
                SYSTEM_CALL.matcher(String.valueOf(failure.getMessage())).replaceFirst("");
        return failure instanceof ClosedChannelException || CONNECTION_RESETS.contains(message)
                ? CLOSED_BY_PEER
                : message;
    }

    Segments segments() {
        return transport.segments();
    }

    /** Sends a handshake frame immediately, bypassing the queue. */
    Future<Void> sendHandshake(Handshake handshake) {
        return transport.write(List.of(HandshakeCodec.encode(handshake)));
    }

    /** Sends a rejection and closes the connection. */
    void reject(Rejection rejection) {
        sendHandshake(rejection).onComplete(_ -> transport.close());
        lost(rejection.reason() + ", " + rejection.detail());
    }

    /** Completes the handshake and starts sending the queue. */
    void establish() {
        transport.handshakeDone();
        established = true;
        wake();
    }

    /** Schedules a flush of the queue after the current event loop iteration. */
    void wake() {
        if (open && established && !writing && !flushScheduled && !queue.isEmpty()) {
            flushScheduled = true;
            environment.context().runOnContext(_ -> flush());
        }
    }

    private void flush() {
        flushScheduled = false;
        if (!open || queue.isEmpty()) {
            return;
        }
        List<Frame> chunk = queue.nextChunk();
        sentSinceTick = true;
        writing = true;
        Future<Void> write = transport.write(chunk);
        write.onSuccess(_ -> written()).onFailure(failure -> close(reason(failure)));
    }

    private void written() {
        writing = false;
        wake();
        closeIfDrained();
    }

    @Override
    public void bytesReceived() {
        bytesReceived = true;
    }

    @Override
    public void arrived(Frame frame) {
        if (!open) {
            return;
        }
        if (frame.kind() == Frame.Kind.PING && established) {
            return;
        }
        try {
            listener.arrived(frame);
        } catch (RuntimeException bug) {
            // Close, so that later frames are not delivered after a gap.
            close("failed to process a message: " + bug);
            throw bug;
        }
    }

    /** Sends a ping if the connection is idle, and closes it if it is silent or too slow. */
    void tick() {
        if (!established) {
            tickHandshake();
            return;
        }
        readIdleTicks = bytesReceived ? 0 : readIdleTicks + 1;
        writeIdleTicks = sentSinceTick ? 0 : writeIdleTicks + 1;
        slowTicks = wasSlowSinceTick() ? slowTicks + 1 : 0;
        bytesReceived = false;
        sentSinceTick = false;
        PeerSettings settings = environment.settings();
        if (isSilent()) {
            close("no data received for " + readIdleTicks * settings.tickMillis() + " ms");
        } else if (slowTicks >= settings.silentAfterTicks()) {
            close("sent less than " + PeerLimits.MIN_KILOBYTES_PER_SECOND + " KB/s for "
                    + slowTicks * settings.tickMillis() + " ms");
        } else if (writeIdleTicks >= settings.pingAfterTicks() && queue.isEmpty() && !writing) {
            queue.offer(PING, PeerLimits.MAX_QUEUED_BYTES);
            wake();
        }
    }

    boolean isSilent() {
        return readIdleTicks >= environment.settings().silentAfterTicks();
    }

    /** After packet loss, TCP can keep a very low rate for minutes. A new connection measures the path again. */
    private boolean wasSlowSinceTick() {
        OptionalLong before = deliveredBytes;
        deliveredBytes = transport.deliveredIfBacklogged();
        long minBytes = (long) PeerLimits.MIN_KILOBYTES_PER_SECOND
                * environment.settings().tickMillis();
        return before.isPresent()
                && deliveredBytes.isPresent()
                && deliveredBytes.getAsLong() - before.getAsLong() < minBytes;
    }

    private void tickHandshake() {
        PeerSettings settings = environment.settings();
        handshakeTicks++;
        if (handshakeTicks >= settings.handshakeTicks()) {
            close("no handshake within " + settings.handshakeTicks() * settings.tickMillis() + " ms");
        }
    }

    /** Closes immediately, dropping unsent frames, and notifies the listener. */
    void close(String reason) {
        // In this order, because a pending write then fails with another reason.
        lost(reason);
        transport.close();
    }

    /** Flushes the queue within a grace period, then closes. */
    Future<Void> closeGracefully() {
        draining = true;
        closeIfDrained();
        if (open) {
            environment.vertx().setTimer(PeerLimits.CLOSE_GRACE_MILLIS, _ -> close(CLOSED_LOCALLY));
        }
        return closed.future();
    }

    private void closeIfDrained() {
        if (draining && open && !writing && (queue.isEmpty() || !established)) {
            close(CLOSED_LOCALLY);
        }
    }

    @Override
    public void lost(String reason) {
        if (open) {
            open = false;
            if (established) {
                queue.clear();
            }
            closed.complete();
            listener.lost(reason);
        }
    }
}
