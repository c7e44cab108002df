package io.quorate.node.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.node.peer.LinkState;
import io.quorate.node.peer.PeerEvents;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.peer.PeerNetwork;
import io.quorate.node.peer.PeerRole;
import io.quorate.platform.net.HostPort;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;

/** A node with peer links that records the events it receives. */
final class TestPeer implements PeerEvents {
    static final UUID CLUSTER = new UUID(0xC1, 0xC1);
    static final HostPort ANY_PORT = new HostPort("127.0.0.1", 0);

    record Received(String from, boolean isReply, Bytes payload) {}

    record Change(String peerId, LinkState state) {}

    final List<Change> changes = new CopyOnWriteArrayList<>();

    private final List<Received> messages = Collections.synchronizedList(new ArrayList<>());
    private final Loop loop;
    private volatile PeerIdentity identity;
    private volatile BiConsumer<PeerIdentity, Bytes> onRequest = (_, _) -> {};
    private volatile boolean recording = true;
    private volatile boolean calledOffLoop;
    private Optional<PeerLinks> links = Optional.empty();

    TestPeer(Loop loop, PeerIdentity identity) {
        this.loop = loop;
        this.identity = identity;
    }

    static PeerIdentity worker(String id) {
        return worker(id, 1);
    }

    static PeerIdentity worker(String id, long incarnation) {
        return new PeerIdentity(
                Optional.of(CLUSTER), id, PeerRole.WORKER, new UUID(0xD15C, id.hashCode()), incarnation);
    }

    TestPeer open(PeerNetwork network, Optional<HostPort> listen) {
        Future<PeerLinks> opening =
                loop.on(() -> network.open(listen, () -> identity, this).onComplete(_ -> requireLoop()));
        links = Optional.of(loop.await(() -> opening));
        loop.closeFirst(this::close);
        return this;
    }

    PeerLinks links() {
        return links.orElseThrow();
    }

    HostPort address() {
        return links().listeningAt().orElseThrow();
    }

    void become(PeerIdentity next) {
        identity = next;
    }

    /** Sets the request handler, which runs on the event loop. */
    void onRequest(BiConsumer<PeerIdentity, Bytes> response) {
        onRequest = response;
    }

    /** Stops recording messages, for tests that send very many. */
    void forgetMessages() {
        recording = false;
    }

    void dial(TestPeer... peers) {
        loop.run(() -> links().addresses(addressesOf(peers)));
    }

    static Map<String, HostPort> addressesOf(TestPeer... peers) {
        Map<String, HostPort> addresses = new HashMap<>();
        for (TestPeer peer : peers) {
            addresses.put(peer.identity.id(), peer.address());
        }
        return addresses;
    }

    TestPeer linkedTo(TestPeer... peers) {
        dial(peers);
        for (TestPeer peer : peers) {
            awaitConnected(peer.identity.id());
        }
        return this;
    }

    boolean request(String peerId, String text) {
        return loop.on(() -> links().request(peerId, Bytes.utf8(text)));
    }

    boolean reply(String peerId, String text) {
        return loop.on(() -> links().reply(peerId, Bytes.utf8(text)));
    }

    /** Closes the links, and fails if any event arrived off the event loop. */
    void close() {
        loop.await(() -> links().close().onComplete(_ -> requireLoop()));
        assertThat(calledOffLoop).isFalse();
    }

    List<Received> messages() {
        return List.copyOf(messages);
    }

    List<String> texts() {
        return messages().stream()
                .map(message -> message.payload().asUtf8().orElseThrow())
                .toList();
    }

    long count(Class<? extends LinkState> kind, String peerId) {
        return changes.stream()
                .filter(change -> change.peerId().equals(peerId) && kind.isInstance(change.state()))
                .count();
    }

    void awaitConnected(String peerId) {
        await(LinkState.Connected.class, peerId, 1);
    }

    void await(Class<? extends LinkState> kind, String peerId, long times) {
        Loop.eventually(
                kind.getSimpleName() + " of " + peerId + " occurs " + times + " times; events so far: " + changes,
                () -> count(kind, peerId) >= times);
    }

    void awaitMessages(int count) {
        Loop.eventually(count + " messages are received", () -> messages.size() >= count);
    }

    @Override
    public void received(PeerIdentity from, boolean isReply, Bytes payload) {
        requireLoop();
        if (recording) {
            messages.add(new Received(from.id(), isReply, payload));
        }
        if (!isReply) {
            onRequest.accept(from, payload);
        }
    }

    @Override
    public void linkChanged(String peerId, LinkState state) {
        requireLoop();
        changes.add(new Change(peerId, state));
    }

    private void requireLoop() {
        calledOffLoop |= !loop.isHere();
    }
}
