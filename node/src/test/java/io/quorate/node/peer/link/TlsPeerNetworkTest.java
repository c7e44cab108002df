package io.quorate.node.peer.link;

import io.quorate.node.peer.PeerNetwork;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.PeerTls;
import io.quorate.node.wiring.SecureLinks;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.tls.Subject;
import io.quorate.platform.tls.TestCertificates;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract with mTLS required. */
class TlsPeerNetworkTest extends PeerNetworkContract {
    @TempDir
    private static Path directory;

    @Override
    PeerNetwork network(Loop onLoop) {
        TestCertificates certified = new TestCertificates(directory);
        return (listen, self, events) -> new TcpPeerNetwork(
                        onLoop.vertx(),
                        PeerSettings.standard(),
                        new Random(1),
                        required(certified, self.get().id()),
                        false)
                .open(listen, self, events);
    }

    private static PeerTls required(TestCertificates certified, String id) {
        Subject self = new Subject(Subject.Kind.WORKER, id);
        try {
            return SecureLinks.of(Optional.of(certified.encryption(self)), self, directory.resolve("unused"), true)
                    .peers();
        } catch (StartupException e) {
            throw new IllegalStateException(e);
        }
    }
}
