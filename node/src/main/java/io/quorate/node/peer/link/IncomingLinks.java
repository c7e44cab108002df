package io.quorate.node.peer.link;

import io.quorate.api.Bytes;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.link.Handshake.Hello;
import io.quorate.platform.net.DescriptorBudget;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The accepted connections. At most one is established for each peer. */
final class IncomingLinks {
    private final LinkEnvironment environment;
    private final Consumer<PeerIdentity> onPeerConnected;
    private final Set<IncomingLink> links = new LinkedHashSet<>();
    private final Map<String, IncomingLink> byPeer = new HashMap<>();
    private boolean closing;

    IncomingLinks(LinkEnvironment environment, Consumer<PeerIdentity> onPeerConnected) {
        this.environment = environment;
        this.onPeerConnected = onPeerConnected;
    }

    void accept(Transport transport) {
        int unidentified = links.size() - byPeer.size();
        if (closing
                || links.size() >= PeerLimits.MAX_ACCEPTED_CONNECTIONS
                || unidentified >= DescriptorBudget.PROCESS.maxSurplus()) {
            transport.close();
            return;
        }
        links.add(new IncomingLink(environment, this, transport));
    }

    Handshake respond(Hello hello) {
        Optional<PeerIdentity> present =
                Optional.ofNullable(byPeer.get(hello.self().id())).flatMap(IncomingLink::peer);
        return HandshakeRules.respond(hello, environment.self().get(), present);
    }

    /** Makes this the peer's current link and closes any previous one. */
    void established(IncomingLink link, PeerIdentity peer) {
        IncomingLink before = byPeer.put(peer.id(), link);
        if (before != null) {
            before.close("the peer opened a newer connection");
        }
        onPeerConnected.accept(peer);
    }

    void lost(IncomingLink link) {
        links.remove(link);
        link.peer().ifPresent(peer -> byPeer.remove(peer.id(), link));
    }

    boolean reply(String peerId, Bytes payload) {
        IncomingLink link = byPeer.get(peerId);
        return link != null && link.send(payload);
    }

    boolean replyWritable(String peerId) {
        IncomingLink link = byPeer.get(peerId);
        return link != null && link.queuedBytes() < PeerLimits.WRITABLE_BELOW_BYTES;
    }

    void tick() {
        // Iterate over a copy: a link that times out removes itself.
        List.copyOf(links).forEach(IncomingLink::tick);
    }

    List<Future<Void>> closeGracefully() {
        closing = true;
        return List.copyOf(links).stream().map(IncomingLink::closeGracefully).toList();
    }
}
