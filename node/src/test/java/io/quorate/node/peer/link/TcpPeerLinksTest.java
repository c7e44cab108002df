package io.quorate.node.peer.link;

import static io.quorate.node.peer.link.TestPeer.ANY_PORT;
import static io.quorate.node.peer.link.TestPeer.worker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.node.peer.LinkState;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.PeerLinks;
import io.quorate.node.peer.PeerNetwork;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.PeerTls;
import io.quorate.node.peer.RejectReason;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.frame.FrameCodecTest;
import io.quorate.node.peer.link.TestPeer.Change;
import io.quorate.node.peer.link.TestPeer.Received;
import io.quorate.platform.net.HostPort;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Behaviour beyond {@link PeerNetworkContract}, over both TCP and in-memory transports. */
@ParameterizedClass(name = "in memory: {0}")
@ValueSource(booleans = {false, true})
class TcpPeerLinksTest {
    @Parameter
    private boolean inMemory;

    /** An interval so long that no test sees a tick. */
    private static final int NO_TICK_MILLIS = 600_000;

    private static final int SHORT_TICK_MILLIS = 20;

    /** Enough ticks for a handshake on the slowest machine. */
    private static final int MANY_TICKS = 10_000;

    private final Loop loop = new Loop();

    @AfterEach
    void closeLoop() {
        loop.close();
    }

    private PeerNetwork network(int tickMillis) {
        return network(tickMillis, MANY_TICKS);
    }

    private PeerNetwork network(int tickMillis, int handshakeTicks) {
        return new TcpPeerNetwork(
                loop.vertx(),
                new PeerSettings(10, 1_000, tickMillis, 2, 5, handshakeTicks, PeerLimits.MAX_QUEUED_BYTES),
                new Random(1),
                new PeerTls(Optional.empty(), false),
                inMemory);
    }

    private TestPeer peer(String id, int tickMillis) {
        return new TestPeer(loop, worker(id)).open(network(tickMillis), Optional.of(ANY_PORT));
    }

    private static Bytes number(int n) {
        return Bytes.wrap(ByteBuffer.allocate(4).putInt(n).array());
    }

    @Test
    void aHundredThousandMessagesKeepTheirOrderInBothDirections() {
        int messages = 100_000;
        AtomicInteger request = new AtomicInteger();
        TestPeer w2 = peer("w2", NO_TICK_MILLIS);
        w2.forgetMessages();
        w2.onRequest((from, payload) -> {
            assertThat(payload).isEqualTo(number(request.getAndIncrement()));
            assertThat(w2.links().reply(from.id(), payload)).isTrue();
        });
        TestPeer w1 = peer("w1", NO_TICK_MILLIS).linkedTo(w2);
        loop.run(() -> {
            for (int n = 0; n < messages; n++) {
                assertThat(w1.links().request("w2", number(n))).isTrue();
            }
        });
        w1.awaitMessages(messages);
        List<Received> replies = w1.messages();
        assertThat(replies).hasSize(messages);
        for (int n = 0; n < messages; n++) {
            assertThat(replies.get(n).payload()).isEqualTo(number(n));
        }
    }

    @Test
    void aMaximumSizeMessageArrivesIntact() {
        byte[] large = new byte[PeerLimits.MAX_FRAME_BYTES];
        new Random(3).nextBytes(large);
        Bytes payload = Bytes.wrap(large);
        TestPeer w2 = peer("w2", NO_TICK_MILLIS);
        TestPeer w1 = peer("w1", NO_TICK_MILLIS).linkedTo(w2);
        loop.run(() -> w1.links().request("w2", payload));
        w2.awaitMessages(1);
        assertThat(w2.messages().getFirst().payload()).isEqualTo(payload);
    }

    @Test
    void aPeerThatDoesNotReadHasALimitedQueueAndDoesNotBlockOthers() throws IOException {
        Bytes payload = Bytes.wrap(new byte[1 << 20]);
        TestPeer w2 = peer("w2", NO_TICK_MILLIS);
        TestPeer w1 = peer("w1", NO_TICK_MILLIS);
        try (ServerSocket server = RawPeer.listen()) {
            loop.run(() -> w1.links().addresses(Map.of("w2", w2.address(), "slow", RawPeer.addressOf(server))));
            try (RawPeer slow = RawPeer.welcome(server, worker("slow"))) {
                w1.awaitConnected("slow");
                w1.awaitConnected("w2");
                // Nothing is written during one event loop iteration, so the queue alone accepts these.
                long accepted = loop.on(() -> IntStream.range(0, 64)
                        .filter(_ -> w1.links().request("slow", payload))
                        .count());
                assertThat(accepted * payload.length())
                        .isBetween(PeerLimits.MAX_QUEUED_BYTES - payload.length(), PeerLimits.MAX_QUEUED_BYTES);
                Loop.eventually(
                        "the queue is full", () -> !loop.on(() -> w1.links().request("slow", payload)));
                assertThat((boolean) loop.on(() -> w1.links().writable("slow"))).isFalse();
                assertThat((boolean) loop.on(() -> w1.links().writable("w2"))).isTrue();
                w1.request("w2", "not held up");
                w2.awaitMessages(1);
                assertThat(slow.next().payload()).isEqualTo(payload);
            }
            w1.await(LinkState.Disconnected.class, "slow", 1);
            // Only an empty queue accepts a payload of this size while the peer is disconnected.
            assertThat((boolean) loop.on(() -> w1.links().request("slow", payload)))
                    .isTrue();
        }
    }

    @Test
    void closingDoesNotWaitForAPeerThatDoesNotRead() throws IOException {
        Bytes payload = Bytes.wrap(new byte[1 << 20]);
        TestPeer w1 = peer("w1", NO_TICK_MILLIS);
        try (ServerSocket server = RawPeer.listen()) {
            loop.run(() -> w1.links().addresses(Map.of("slow", RawPeer.addressOf(server))));
            try (RawPeer slow = RawPeer.welcome(server, worker("slow"))) {
                w1.awaitConnected("slow");
                Loop.eventually(
                        "the queue is full", () -> !loop.on(() -> w1.links().request("slow", payload)));
                w1.close();
                slow.awaitClosed();
            }
        }
    }

    @Test
    void pingsKeepAnIdleLinkAlive() {
        TestPeer w2 = peer("w2", SHORT_TICK_MILLIS);
        TestPeer w1 = peer("w1", SHORT_TICK_MILLIS).linkedTo(w2);
        // Each of these silent connections lasts as long as the idle link would without pings.
        for (int timeouts = 0; timeouts < 6; timeouts++) {
            try (RawPeer silent = RawPeer.linked(w2.address(), worker("silent"), "w2")) {
                silent.awaitClosed();
            }
        }
        assertThat(w1.count(LinkState.Disconnected.class, "w2")).isZero();
        assertThat(w1.messages()).isEmpty();
        assertThat(w2.messages()).isEmpty();
    }

    @Test
    void aSilentOutgoingConnectionTimesOut() throws IOException {
        TestPeer w1 = peer("w1", SHORT_TICK_MILLIS);
        try (ServerSocket server = RawPeer.listen()) {
            loop.run(() -> w1.links().addresses(Map.of("gone", RawPeer.addressOf(server))));
            try (RawPeer gone = RawPeer.welcome(server, worker("gone"))) {
                w1.await(LinkState.TimedOut.class, "gone", 1);
                gone.awaitClosed();
            }
        }
    }

    /** It needs Linux, like the rest of the slow tier. */
    @Test
    @Tag("slow")
    void aConnectionThatIsAliveButDeliversAlmostNothingIsReplaced() throws IOException {
        Bytes payload = Bytes.wrap(new byte[1 << 20]);
        byte[] ping = FrameCodecTest.encoded(new Frame(Frame.Kind.PING, Bytes.EMPTY));
        TestPeer w1 = peer("w1", 10 * SHORT_TICK_MILLIS);
        try (ServerSocket server = RawPeer.listen()) {
            loop.run(() -> w1.links().addresses(Map.of("slow", RawPeer.addressOf(server))));
            try (RawPeer slow = RawPeer.welcome(server, worker("slow"))) {
                Loop.eventually("the connection is closed", () -> {
                    loop.run(() -> w1.links().request("slow", payload));
                    return !slow.trySend(ping);
                });
                w1.await(LinkState.Disconnected.class, "slow", 1);
                assertThat(w1.changes)
                        .contains(new Change("slow", new LinkState.Disconnected("sent less than 32 KB/s for 1000 ms")));
            }
        }
    }

    @Test
    void aSilentIncomingConnectionTimesOut() {
        TestPeer w2 = peer("w2", SHORT_TICK_MILLIS);
        try (RawPeer gone = RawPeer.linked(w2.address(), worker("gone"), "w2")) {
            gone.awaitClosed();
            Loop.eventually("no connection is left", () -> !w2.reply("gone", "there?"));
        }
    }

    @Test
    void aConnectionWithoutAHandshakeTimesOut() throws IOException {
        TestPeer w2 = new TestPeer(loop, worker("w2")).open(network(SHORT_TICK_MILLIS, 3), Optional.of(ANY_PORT));
        try (RawPeer mute = RawPeer.dial(w2.address());
                ServerSocket server = RawPeer.listen()) {
            mute.awaitClosed();
            loop.run(() -> w2.links().addresses(Map.of("mute", RawPeer.addressOf(server))));
            w2.await(LinkState.Disconnected.class, "mute", 1);
            assertThat(w2.changes.getFirst().state())
                    .isEqualTo(new LinkState.Disconnected("no handshake within 60 ms"));
        }
    }

    @Test
    void aPeerWithOnlyNewerVersionsIsRejected() throws IOException {
        TestPeer w2 = peer("w2", NO_TICK_MILLIS);
        try (RawPeer newer = RawPeer.dial(w2.address())) {
            newer.send(FrameCodecTest.encoded(HandshakeCodec.encode(new Handshake.Hello(2, 3, worker("w1"), "w2"))));
            assertThat(HandshakeCodec.decode(newer.next()).orElseThrow())
                    .isInstanceOfSatisfying(
                            Handshake.Rejection.class,
                            rejection -> assertThat(rejection.reason()).isEqualTo(RejectReason.INCOMPATIBLE_VERSION));
            newer.awaitClosed();
        }
    }

    @Test
    void aNewlyLearnedClusterIsSentInTheNextHandshake() {
        PeerIdentity fresh = new PeerIdentity(
                Optional.empty(), "w1", PeerRole.WORKER, worker("w1").diskUuid(), 1);
        TestPeer w2 = peer("w2", NO_TICK_MILLIS);
        TestPeer w1 = new TestPeer(loop, fresh).open(network(NO_TICK_MILLIS), Optional.of(ANY_PORT));
        w2.linkedTo(w1);
        w1.become(worker("w1"));
        loop.run(() -> w2.links().addresses(Map.of()));
        w2.dial(w1);
        w2.await(LinkState.Connected.class, "w1", 2);
        assertThat(w2.changes.getFirst().state()).isEqualTo(new LinkState.Connected(fresh));
        assertThat(w2.changes.getLast().state()).isEqualTo(new LinkState.Connected(worker("w1")));
    }

    @Test
    void anAddressWithAnInvalidIdThrows() {
        TestPeer w1 = peer("w1", NO_TICK_MILLIS);
        assertThatThrownBy(() -> loop.run(() -> w1.links().addresses(Map.of("two words", ANY_PORT))))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aPortInUseIsReportedWithAdvice() throws IOException {
        try (ServerSocket taken = RawPeer.listen()) {
            HostPort address = RawPeer.addressOf(taken);
            PeerNetwork network = network(NO_TICK_MILLIS);
            TestPeer late = new TestPeer(loop, worker("w1"));
            assertThatThrownBy(() -> late.open(network, Optional.of(address)))
                    .hasRootCauseInstanceOf(IOException.class)
                    .hasMessageContaining("Cannot listen for peers on " + address)
                    .hasMessageContaining("choose another one");
        }
    }

    @Test
    void anAddressIsFreeOnceCloseHasFinished() {
        PeerNetwork network = network(NO_TICK_MILLIS);
        TestPeer w1 = new TestPeer(loop, worker("w1")).open(network, Optional.of(ANY_PORT));
        Optional<HostPort> address = Optional.of(w1.address());
        Future<PeerLinks> reopened = loop.on(() -> {
            Future<PeerLinks> links = Future.succeededFuture(w1.links());
            for (int restart = 0; restart < 50; restart++) {
                links = links.compose(PeerLinks::close).compose(_ -> network.open(address, () -> worker("w1"), w1));
            }
            return links;
        });
        PeerLinks last = loop.await(() -> reopened);
        assertThat(last.listeningAt()).isEqualTo(address);
        loop.await(last::close);
    }

    @Test
    void onePayloadGoesToManyPeersWithoutBeingChanged() {
        Bytes shared = Bytes.utf8("for all");
        List<TestPeer> followers = IntStream.range(0, 4)
                .mapToObj(n -> peer("f" + n, NO_TICK_MILLIS))
                .toList();
        TestPeer leader = peer("leader", NO_TICK_MILLIS).linkedTo(followers.toArray(TestPeer[]::new));
        loop.run(() -> IntStream.range(0, 4).forEach(n -> leader.links().request("f" + n, shared)));
        followers.forEach(follower -> {
            follower.awaitMessages(1);
            assertThat(follower.messages().getFirst().payload()).isEqualTo(shared);
        });
    }
}
