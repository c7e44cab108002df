package io.quorate.node.peer.link;

import io.netty.channel.ConnectTimeoutException;
import io.quorate.api.Bytes;
import io.quorate.core.worker.health.PeerProbes.Segments;
import io.quorate.node.peer.LinkState;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.RejectReason;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.frame.FrameCodec;
import io.quorate.node.peer.frame.FrameQueue;
import io.quorate.node.peer.link.Handshake.Hello;
import io.quorate.node.peer.link.Handshake.Rejection;
import io.quorate.node.peer.link.Handshake.Welcome;
import io.quorate.platform.net.HostPort;
import io.vertx.core.Future;
import java.net.ConnectException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The outgoing connection to one peer. Reconnects with backoff until it is closed. */
final class OutgoingLink {
    private static final Logger LOG = LoggerFactory.getLogger(OutgoingLink.class);

    /** A connection that lasts this many ticks resets the backoff. */
    private static final int STABLE_AFTER_TICKS = 2;

    /** Waiting → Connecting → Handshaking → Up, and back to Waiting on failure. Closed is final. */
    private sealed interface State {
        record Waiting(long attempt) implements State {}

        record Connecting(long attempt) implements State {}

        sealed interface Open extends State {
            PeerConnection connection();
        }

        record Handshaking(PeerConnection connection, Hello sent) implements Open {}

        record Up(PeerConnection connection, PeerIdentity peer) implements Open {}

        record Closed() implements State {}
    }

    private final LinkEnvironment environment;
    private final Transports transports;
    private final String peerId;
    final HostPort address;
    private final Backoff backoff;
    private final FrameQueue queue = new FrameQueue();

    private State state = new State.Waiting(0);
    private long attempts;
    private int ticksUp;

    OutgoingLink(
            LinkEnvironment environment,
            Transports transports,
            String peerId,
            HostPort address,
            RandomGenerator random) {
        this.environment = environment;
        this.transports = transports;
        this.peerId = peerId;
        this.address = address;
        PeerSettings settings = environment.settings();
        this.backoff = new Backoff(settings.minBackoffMillis(), settings.maxBackoffMillis(), random);
        dialAfter(backoff.nextMillis());
    }

    boolean writable() {
        return state instanceof State.Up && queue.queuedBytes() < PeerLimits.WRITABLE_BELOW_BYTES;
    }

    Segments segments() {
        return state instanceof State.Up up ? up.connection().segments() : Segments.UNKNOWN;
    }

    boolean send(Bytes payload) {
        Frame frame = new Frame(Frame.Kind.REQUEST, payload);
        return switch (state) {
            case State.Up up -> {
                boolean queued = queue.offer(frame, environment.settings().maxQueuedBytes());
                up.connection().wake();
                yield queued;
            }
            case State.Waiting _, State.Connecting _, State.Handshaking _ ->
                queue.offer(frame, PeerLimits.MAX_QUEUED_WHILE_DOWN_BYTES);
            case State.Closed _ -> false;
        };
    }

    void tick() {
        if (state instanceof State.Up && ++ticksUp == STABLE_AFTER_TICKS) {
            backoff.reset();
        }
        if (state instanceof State.Open open) {
            open.connection().tick();
        }
    }

    /** Closes permanently and drops the queue. A connected peer is reported as disconnected. */
    void drop(String reason) {
        State before = state;
        state = new State.Closed();
        if (before instanceof State.Open open) {
            open.connection().close(reason);
        }
        if (before instanceof State.Up) {
            report(new LinkState.Disconnected(reason));
        }
        queue.clear();
    }

    /** Closes permanently after flushing the queue. */
    Future<Void> closeGracefully() {
        State before = state;
        state = new State.Closed();
        return before instanceof State.Open open ? open.connection().closeGracefully() : Future.succeededFuture();
    }

    /** The peer has connected to this node, so skip the backoff, or drop a link to its previous incarnation. */
    void peerConnected(PeerIdentity now) {
        switch (state) {
            case State.Waiting _ -> dialAfter(0);
            case State.Up up -> {
                if (!up.peer().isSameIncarnationAs(now)) {
                    up.connection().close("the peer has restarted");
                }
            }
            case State.Connecting _, State.Handshaking _, State.Closed _ -> {}
        }
    }

    private void dialAfter(long delayMillis) {
        attempts++;
        State.Waiting waiting = new State.Waiting(attempts);
        state = waiting;
        if (delayMillis == 0) {
            environment.context().runOnContext(_ -> dial(waiting));
        } else {
            environment.vertx().setTimer(delayMillis, _ -> dial(waiting));
        }
    }

    private void dial(State.Waiting waiting) {
        if (!state.equals(waiting)) {
            return;
        }
        State.Connecting connecting = new State.Connecting(waiting.attempt());
        state = connecting;
        transports
                .open(peerId, address)
                .onSuccess(transport -> opened(connecting, transport))
                .onFailure(failure -> connectFailed(connecting, failure));
    }

    private void opened(State.Connecting connecting, Transport transport) {
        if (!state.equals(connecting)) {
            transport.close();
            return;
        }
        Hello hello = new Hello(
                FrameCodec.VERSION, FrameCodec.VERSION, environment.self().get(), peerId);
        PeerConnection connection = new PeerConnection(environment, transport, queue, new ConnectionListener());
        state = new State.Handshaking(connection, hello);
        Future<Void> _ = connection.sendHandshake(hello);
    }

    private void connectFailed(State.Connecting connecting, Throwable failure) {
        if (!state.equals(connecting)) {
            return;
        }
        String reason = PeerConnection.reason(failure);
        if (isConnectionRefused(failure)) {
            failed("connection refused", new LinkState.Refused());
        } else if (failure instanceof SSLException) {
            failed(reason, new LinkState.Rejected(RejectReason.WRONG_TARGET, reason));
        } else {
            failed(reason, new LinkState.Disconnected(reason));
        }
    }

    /** The JDK and Netty throw ConnectException when refused; Netty throws a subclass of it on a timeout. */
    private static boolean isConnectionRefused(Throwable failure) {
        return failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
    }

    /** Logs a failed attempt, unless it repeats a recent one, and retries. */
    private void failed(String reason, LinkState after) {
        if (environment.logThrottle().isNew(peerId + " " + address + " " + reason)) {
            LOG.info("{} cannot connect to {} at {}: {}; retrying", self(), peerId, address, reason);
        }
        retry(after);
    }

    /** Identifies this node in log lines, because several nodes may share one log. */
    private String self() {
        return environment.self().get().id();
    }

    private void retry(LinkState after) {
        dialAfter(backoff.nextMillis());
        report(after);
    }

    private void report(LinkState linkState) {
        environment.events().linkChanged(peerId, linkState);
    }

    private void handleHandshakeReply(State.Handshaking handshake, Frame frame) {
        Optional<Handshake> response = HandshakeCodec.decode(frame);
        switch (response.orElse(null)) {
            case Welcome welcome ->
                HandshakeRules.validate(welcome, handshake.sent())
                        .ifPresentOrElse(rejection -> rejected(handshake, rejection), () -> up(handshake, welcome));
            case Rejection rejection -> rejected(handshake, rejection);
            case Hello _ -> handshake.connection().close("received HELLO instead of a handshake reply");
            case null -> handshake.connection().close("received a malformed handshake reply");
        }
    }

    private void up(State.Handshaking handshake, Welcome welcome) {
        ticksUp = 0;
        state = new State.Up(handshake.connection(), welcome.self());
        handshake.connection().establish();
        LOG.info("{} connected to {} at {}", self(), peerId, address);
        report(new LinkState.Connected(welcome.self()));
    }

    private void rejected(State.Handshaking handshake, Rejection rejection) {
        state = new State.Waiting(attempts);
        handshake.connection().close(rejection.detail());
        String reason = rejection.reason() + ", " + rejection.detail();
        failed(reason, new LinkState.Rejected(rejection.reason(), rejection.detail()));
    }

    private final class ConnectionListener implements PeerConnection.Listener {
        @Override
        public void arrived(Frame frame) {
            switch (state) {
                case State.Handshaking handshake -> handleHandshakeReply(handshake, frame);
                case State.Up up -> {
                    if (frame.kind() == Frame.Kind.REPLY) {
                        environment.events().received(up.peer(), true, frame.payload());
                    } else {
                        up.connection().close("received a " + frame.kind() + " frame instead of a reply");
                    }
                }
                case State.Waiting _, State.Connecting _, State.Closed _ -> {}
            }
        }

        @Override
        public void lost(String reason) {
            switch (state) {
                case State.Handshaking _ -> failed(reason, new LinkState.Disconnected(reason));
                case State.Up up -> {
                    LOG.info("{} lost its connection to {} at {}: {}", self(), peerId, address, reason);
                    retry(up.connection().isSilent() ? new LinkState.TimedOut() : new LinkState.Disconnected(reason));
                }
                case State.Waiting _, State.Connecting _, State.Closed _ -> {}
            }
        }
    }
}
