package io.quorate.server.peer;

import java.util.Random;

/** Nodes that share a {@code Vertx} communicate in memory. */
class MemoryPeerNetworkTest extends PeerNetworkContract {
    @Override
    PeerNetwork network(Loop onLoop) {
        return new TcpPeerNetwork(onLoop.vertx(), PeerSettings.standard(), new Random(1), PeerTls.NONE);
    }
}
