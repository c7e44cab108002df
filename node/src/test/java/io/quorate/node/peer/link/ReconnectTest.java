package io.quorate.node.peer.link;

import static io.quorate.node.peer.link.TestPeer.ANY_PORT;
import static io.quorate.node.peer.link.TestPeer.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.node.peer.LinkState;
import io.quorate.node.peer.PeerLimits;
import io.quorate.node.peer.PeerNetwork;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.PeerTls;
import io.quorate.node.peer.frame.Frame;
import io.quorate.node.peer.link.TestPeer.Change;
import io.quorate.platform.net.HostPort;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which reconnects skip the backoff, by making the backoff longer than any test. */
class ReconnectTest {
    private static final int NEVER_MILLIS = 600_000;
    private static final int SHORT_TICK_MILLIS = 20;
    private static final int MANY_TICKS = 10_000;

    private final Loop loop = new Loop();

    @AfterEach
    void closeLoop() {
        loop.close();
    }

    private TestPeer slowToRetry(String id, int tickMillis, HostPort listen) {
        PeerSettings settings =
                new PeerSettings(NEVER_MILLIS, NEVER_MILLIS, tickMillis, 2, 5, MANY_TICKS, PeerLimits.MAX_QUEUED_BYTES);
        PeerNetwork network =
                new TcpPeerNetwork(loop.vertx(), settings, new Random(1), new PeerTls(Optional.empty(), false));
        return new TestPeer(loop, worker(id)).open(network, Optional.of(listen));
    }

    @Test
    void aStableLinkReconnectsImmediately() throws IOException {
        TestPeer w1 = slowToRetry("w1", SHORT_TICK_MILLIS, ANY_PORT);
        try (ServerSocket server = RawPeer.listen()) {
            loop.run(() -> w1.links().addresses(Map.of("w2", RawPeer.addressOf(server))));
            try (RawPeer w2 = RawPeer.welcome(server, worker("w2"))) {
                assertThat(w2.next().kind()).isEqualTo(Frame.Kind.PING);
            }
            RawPeer.welcome(server, worker("w2")).close();
            w1.await(LinkState.Connected.class, "w2", 2);
        }
    }

    @Test
    void anIncomingConnectionSkipsTheBackoffToThatPeer() {
        TestPeer before = slowToRetry("w2", NEVER_MILLIS, ANY_PORT);
        HostPort address = before.address();
        before.close();
        TestPeer w1 = slowToRetry("w1", NEVER_MILLIS, ANY_PORT);
        loop.run(() -> w1.links().addresses(Map.of("w2", address)));
        w1.await(LinkState.Refused.class, "w2", 1);
        slowToRetry("w2", NEVER_MILLIS, address).dial(w1);
        w1.awaitConnected("w2");
    }

    @Test
    void aConnectionFromANewIncarnationClosesTheLinkToTheOldOne() throws IOException {
        TestPeer w1 = slowToRetry("w1", NEVER_MILLIS, ANY_PORT);
        try (ServerSocket server = RawPeer.listen()) {
            loop.run(() -> w1.links().addresses(Map.of("w2", RawPeer.addressOf(server))));
            try (RawPeer halfOpen = RawPeer.welcome(server, worker("w2", 1))) {
                w1.awaitConnected("w2");
                try (RawPeer sameStart = RawPeer.linked(w1.address(), worker("w2", 1), "w1")) {
                    assertThat(w1.reply("w2", "known")).isTrue();
                    assertThat(sameStart.next().payload()).isEqualTo(Bytes.utf8("known"));
                    assertThat(w1.count(LinkState.Disconnected.class, "w2")).isZero();
                    RawPeer.linked(w1.address(), worker("w2", 2), "w1").close();
                    halfOpen.awaitClosed();
                    Loop.eventually(
                            "the restart is reported",
                            () -> w1.changes.contains(
                                    new Change("w2", new LinkState.Disconnected("the peer has restarted"))));
                }
            }
        }
    }
}
