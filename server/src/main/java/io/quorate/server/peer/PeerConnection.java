package io.quorate.server.peer;

import io.quorate.api.Bytes;
import io.quorate.server.peer.Handshake.Rejection;
import io.quorate.server.peer.frame.Frame;
import io.quorate.server.peer.frame.FrameCodec;
import io.quorate.server.peer.frame.FrameQueue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One open connection: its frames, its queue, its signs of life.
 *
 * <p>Before the handshake is over only {@link #sendHandshake} sends; from {@link #establish} on the queue is written, all that
 * was queued in a turn of the event loop in one write, and one write at a time, so that what a slow peer does not take
 * stays in the bounded queue.
 */
final class PeerConnection implements Transport.Receiver {
    /** The link to which a connection belongs. */
    interface Listener {
        /** A frame other than a ping arrived. */
        void arrived(Frame frame);

        /** The connection has ended. Called once, as the last call. */
        void lost(String reason);
    }

    /** The usual reason for an end; the peer's own log says why. */
    static final String CLOSED_BY_PEER = "the peer closed the connection";

    private static final String CLOSED_LOCALLY = "this process closed it";

    /** What Netty writes before the system's own words. */
    private static final Pattern SYSTEM_CALL = Pattern.compile("^\\w+\\(\\.\\.\\) failed[^:]*: ");

    /** How systems say that a peer has closed without reading everything. */
    private static final Set<String> CONNECTION_RESETS =
            Set.of("Connection reset by peer", "Connection reset", "Broken pipe");

    private static final Frame PING = new Frame(Frame.Kind.PING, Bytes.EMPTY);

    private final LinkEnvironment environment;
    private final Transport transport;
    private final FrameQueue queue;
    private final Listener listener;
    private final Promise<Void> closed = Promise.promise();

    private PeerCounters.Counts counters = new PeerCounters.Counts();
    private boolean open = true;
    private boolean established;
    private boolean finishing;
    private boolean flushScheduled;
    private boolean writing;

    private boolean bytesReceived;
    private boolean sentSinceTick;
    private int silentTicks;
    private int idleTicks;
    private int handshakeTicks;

    /** Takes over a transport that has just opened. */
    PeerConnection(LinkEnvironment environment, Transport transport, FrameQueue queue, Listener listener) {
        this.environment = environment;
        this.transport = transport;
        this.queue = queue;
        this.listener = listener;
        transport.start(this);
    }

    /** Why a connection failed, in words for the log. */
    static String reason(Throwable failure) {
        String message =
                SYSTEM_CALL.matcher(String.valueOf(failure.getMessage())).replaceFirst("");
        return CONNECTION_RESETS.contains(message) ? CLOSED_BY_PEER : message;
    }

    String remote() {
        return transport.remote();
    }

    Optional<String> verifyIdentity(PeerIdentity claimed) {
        return transport.verifyIdentity(claimed);
    }

    /** Sends a frame of the handshake at once; completed when it has left. */
    Future<Void> sendHandshake(Handshake handshake) {
        return transport.write(List.of(HandshakeCodec.encode(handshake)));
    }

    /** Sends a refusal, the last that the peer hears. */
    void reject(Rejection rejection) {
        sendHandshake(rejection).onComplete(_ -> transport.close());
        lost(rejection.reason() + ", " + rejection.detail());
    }

    /** The handshake is over: the queue is written from now on, in the agreed version. */
    void establish(int agreedVersion, PeerCounters.Counts peerCounters) {
        counters = peerCounters;
        counters.connections++;
        transport.versionNegotiated(agreedVersion);
        established = true;
        wake();
    }

    boolean isOpen() {
        return open;
    }

    /** Something was queued: it leaves at the end of this turn of the event loop. */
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
        counters.framesSent += chunk.size();
        counters.bytesSent += FrameCodec.sizeBytes(chunk);
        counters.writes++;
        sentSinceTick = true;
        writing = true;
        Future<Void> write = transport.write(chunk);
        write.onSuccess(_ -> written()).onFailure(failure -> close(reason(failure)));
    }

    private void written() {
        writing = false;
        wake();
        finishWhenSent();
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
        counters.framesReceived++;
        counters.bytesReceived += FrameCodec.sizeBytes(frame);
        if (frame.kind() == Frame.Kind.PING && established) {
            return;
        }
        try {
            listener.arrived(frame);
        } catch (RuntimeException bug) {
            // What follows must not look as if this frame had been taken in.
            close("a message could not be processed here: " + bug);
            throw bug;
        }
    }

    /** Counts the time without traffic: pings a quiet connection, ends a silent one. */
    void tick() {
        if (!established) {
            tickHandshake();
            return;
        }
        silentTicks = bytesReceived ? 0 : silentTicks + 1;
        idleTicks = sentSinceTick ? 0 : idleTicks + 1;
        bytesReceived = false;
        sentSinceTick = false;
        PeerSettings settings = environment.settings();
        if (silentTicks >= settings.silentAfterTicks()) {
            close("nothing was heard for " + silentTicks * settings.tickMillis() + " ms");
        } else if (idleTicks >= settings.pingAfterTicks() && queue.isEmpty() && !writing) {
            queue.offer(PING, PeerLimits.MAX_QUEUED_BYTES);
            wake();
        }
    }

    private void tickHandshake() {
        PeerSettings settings = environment.settings();
        handshakeTicks++;
        if (handshakeTicks >= settings.handshakeTicks()) {
            close("no handshake within " + settings.handshakeTicks() * settings.tickMillis() + " ms");
        }
    }

    /** Closes at once; what was not sent is lost. The owner hears the reason. */
    void close(String reason) {
        transport.close();
        lost(reason);
    }

    /** Sends what is queued, for a while at most, then closes; completed when closed. */
    Future<Void> finish() {
        finishing = true;
        finishWhenSent();
        if (open) {
            environment.vertx().setTimer(PeerLimits.CLOSE_GRACE_MILLIS, _ -> close(CLOSED_LOCALLY));
        }
        return closed.future();
    }

    private void finishWhenSent() {
        if (finishing && open && !writing && (queue.isEmpty() || !established)) {
            close(CLOSED_LOCALLY);
        }
    }

    @Override
    public void lost(String reason) {
        if (open) {
            open = false;
            if (established) {
                counters.losses++;
                counters.framesDropped += queue.clear();
            }
            closed.complete();
            listener.lost(reason);
        }
    }
}
