package io.quorate.node.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.node.metadata.GroupTls;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.peer.PeerTls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtectedLinksTest {
    @ParameterizedTest
    @CsvSource({"127.0.0.9, true", "::1, true", "192.0.2.1, true", "192.0.2.2, false", "2001:db8::1, false"})
    void onlyThisMachineConnectsWithoutACertificate(String from, boolean isAccepted) {
        SocketAddress remote = new InetSocketAddress(InetAddress.ofLiteral(from), 50_000);
        SocketAddress local = new InetSocketAddress(InetAddress.ofLiteral("192.0.2.1"), 9_001);
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            public SocketAddress remoteAddress() {
                return remote;
            }

            @Override
            public SocketAddress localAddress() {
                return local;
            }
        };

        PeerIdentity peer = new PeerIdentity(Optional.empty(), "w2", PeerRole.WORKER, new UUID(0, 1), 1);

        assertThat(new PeerTls(Optional.empty(), true)
                        .verifyIdentity(channel.pipeline(), peer)
                        .isEmpty())
                .isEqualTo(isAccepted);
        assertThat(new GroupTls(Optional.empty(), true).acceptsPlaintext(remote, local))
                .isEqualTo(isAccepted);
    }
}
