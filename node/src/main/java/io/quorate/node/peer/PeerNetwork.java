package io.quorate.node.peer;

import io.quorate.platform.net.HostPort;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;

/** Opens a node's links to its peers. */
public interface PeerNetwork {
    /**
     * Opens the links and confines them to the calling event loop.
     *
     * @param listen the listen address; empty for a node with only outgoing connections
     * @param self queried at every handshake, because a node may learn its cluster UUID later
     * @return completes on that event loop; fails with a message for the operator if the address cannot be bound
     * @throws IllegalStateException if not called on an event loop
     */
    Future<PeerLinks> open(Optional<HostPort> listen, Supplier<PeerIdentity> self, PeerEvents events);
}
