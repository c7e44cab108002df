package io.quorate.node.peer.link;

import io.quorate.node.peer.PeerNetwork;
import io.quorate.node.peer.PeerSettings;
import io.quorate.node.peer.PeerTls;
import java.util.Optional;
import java.util.Random;

class TcpPeerNetworkTest extends PeerNetworkContract {
    @Override
    PeerNetwork network(Loop onLoop) {
        return new TcpPeerNetwork(
                onLoop.vertx(), PeerSettings.standard(), new Random(1), new PeerTls(Optional.empty(), false), false);
    }
}
