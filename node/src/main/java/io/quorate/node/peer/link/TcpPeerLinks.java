package io.quorate.node.peer.link;

import io.netty.channel.EventLoopGroup;
import io.quorate.api.Bytes;
import io.quorate.core.cluster.AlignedTicks;
import io.quorate.core.worker.health.PeerProbes.Segments;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.PeerLinks;
import io.quorate.platform.net.HostPort;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** A node's incoming and outgoing links; see {@link TcpPeerNetwork}. */
final class TcpPeerLinks implements PeerLinks {
    private final LinkEnvironment environment;
    private final Transports transports;
    private final RandomGenerator random;
    private final Map<String, OutgoingLink> outgoing = new TreeMap<>();
    private final IncomingLinks incoming;
    private final Thread loop = Thread.currentThread();

    private Optional<NetServer> server = Optional.empty();
    private Runnable onClosed = () -> {};
    private Optional<HostPort> listeningAt = Optional.empty();
    private Optional<Future<Void>> closed = Optional.empty();

    TcpPeerLinks(LinkEnvironment environment, Transports transports, RandomGenerator random) {
        this.environment = environment;
        this.transports = transports;
        this.random = random;
        this.incoming = new IncomingLinks(environment, this::peerConnected);
        nextTick();
    }

    void accept(Transport transport) {
        incoming.accept(transport);
    }

    /** Sets an action to run after the listener has closed. */
    void onClosed(Runnable last) {
        onClosed = last;
    }

    void onListening(NetServer listening, HostPort at) {
        server = Optional.of(listening);
        listeningAt = Optional.of(at);
        transports.listen(at, incoming::accept);
    }

    @Override
    public void addresses(Map<String, HostPort> addresses) {
        requireLoop();
        addresses.keySet().forEach(TcpPeerLinks::requireId);
        if (closed.isPresent()) {
            return;
        }
        for (String peerId : List.copyOf(outgoing.keySet())) {
            if (!addresses.containsKey(peerId)) {
                drop(peerId, "the peer no longer has an address");
            }
        }
        String self = environment.self().get().id();
        addresses.forEach((peerId, address) -> {
            if (!peerId.equals(self)) {
                dial(peerId, address);
            }
        });
    }

    private void dial(String peerId, HostPort address) {
        OutgoingLink present = outgoing.get(peerId);
        if (present != null && present.address.equals(address)) {
            return;
        }
        drop(peerId, "the peer's address changed to " + address);
        outgoing.put(peerId, new OutgoingLink(environment, transports, peerId, address, random));
    }

    private void drop(String peerId, String reason) {
        OutgoingLink link = outgoing.remove(peerId);
        if (link != null) {
            link.drop(reason);
        }
    }

    /** Called when a peer has connected to this node. */
    private void peerConnected(PeerIdentity peer) {
        OutgoingLink link = outgoing.get(peer.id());
        if (link != null) {
            link.peerConnected(peer);
        }
    }

    @Override
    public boolean request(String peerId, Bytes payload) {
        requireLoop();
        requireSize(payload);
        OutgoingLink link = outgoing.get(peerId);
        return link != null && link.send(payload);
    }

    @Override
    public boolean reply(String peerId, Bytes payload) {
        requireLoop();
        requireSize(payload);
        return incoming.reply(peerId, payload);
    }

    @Override
    public boolean writable(String peerId) {
        requireLoop();
        OutgoingLink link = outgoing.get(peerId);
        return link != null && link.writable();
    }

    @Override
    public Segments segments(String peerId) {
        requireLoop();
        OutgoingLink link = outgoing.get(peerId);
        return link == null ? Segments.UNKNOWN : link.segments();
    }

    @Override
    public boolean replyWritable(String peerId) {
        requireLoop();
        return incoming.replyWritable(peerId);
    }

    @Override
    public Optional<HostPort> listeningAt() {
        return listeningAt;
    }

    @Override
    public Future<Void> close() {
        requireLoop();
        if (closed.isEmpty()) {
            listeningAt.ifPresent(transports::unlisten);
            List<Future<Void>> connections = new ArrayList<>();
            outgoing.values().forEach(link -> connections.add(link.closeGracefully()));
            outgoing.clear();
            connections.addAll(incoming.closeGracefully());
            closed = Optional.of(environment.onContext(Future.join(connections)
                    .transform(_ -> server.map(this::closeServer).orElse(Future.succeededFuture()))
                    .transform(_ -> transports.close())
                    .onComplete(_ -> onClosed.run())
                    .otherwiseEmpty()));
        }
        return closed.get();
    }

    /** Completes when the port can be bound again. */
    private Future<Void> closeServer(NetServer listening) {
        // The JDK frees the port at the acceptor loop's next select, which happens after the server reports that it is
        // closed and before the loop runs a delayed task.
        EventLoopGroup accepting = ((VertxInternal) environment.vertx()).acceptorEventLoopGroup();
        Promise<Void> freed = Promise.promise();
        listening.close().onComplete(_ -> {
            ScheduledFuture<?> _ = accepting.schedule(() -> freed.complete(), 1, TimeUnit.MILLISECONDS);
        });
        return freed.future();
    }

    private void nextTick() {
        long delayMillis = AlignedTicks.untilNextMillis(
                System.nanoTime(), environment.settings().tickMillis());
        environment.vertx().setTimer(delayMillis, _ -> tick());
    }

    private void tick() {
        if (closed.isEmpty()) {
            // Not a periodic timer: a process that was paused must not run all its missed ticks at once.
            nextTick();
            environment.logThrottle().tick();
            // Iterate over a copy: a link event may change the addresses.
            List.copyOf(outgoing.values()).forEach(OutgoingLink::tick);
            incoming.tick();
        }
    }

    private void requireLoop() {
        if (!Thread.currentThread().equals(loop)) {
            throw new IllegalStateException("Peer links are confined to event loop " + loop.getName()
                    + " but were called from " + Thread.currentThread().getName());
        }
    }

    private static void requireSize(Bytes payload) {
        if (payload.length() > PeerLimits.MAX_FRAME_BYTES) {
            throw new IllegalArgumentException("A payload of " + payload.length()
                    + " bytes exceeds the peer message limit of " + PeerLimits.MAX_FRAME_BYTES + " bytes");
        }
    }

    private static void requireId(String peerId) {
        if (!PeerIdentity.isValidId(peerId)) {
            throw new IllegalArgumentException("Invalid node ID in the peer addresses");
        }
    }
}
