package io.quorate.server.metadata;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The addresses of the group's controllers: what they said last, else what the settings say, else what the log does. */
final class ControllerAddresses {
    private final String self;
    private final Map<String, ControllerPeer> peers = new ConcurrentHashMap<>();
    private final Map<String, ControllerPeer> logged = new ConcurrentHashMap<>();

    ControllerAddresses(MetadataLogSettings settings) {
        self = settings.controllerId();
        settings.peers().forEach(peer -> peers.put(peer.id(), peer));
    }

    ControllerPeer self() {
        return of(self);
    }

    /** The controller with that id, which is one of the group's. */
    ControllerPeer of(String id) {
        return find(id).orElseThrow(() -> new IllegalArgumentException("No controller of the group: " + id));
    }

    Optional<ControllerPeer> find(String id) {
        return Optional.ofNullable(peers.getOrDefault(id, logged.get(id)));
    }

    /** Takes in what the log says of a controller. */
    void logged(ControllerPeer peer) {
        logged.put(peer.id(), peer);
    }

    /** Takes in what a controller says of itself; answers whether it has moved. */
    boolean advertised(ControllerPeer peer) {
        Optional<ControllerPeer> before = find(peer.id());
        if (peer.id().equals(self) || (before.isEmpty() && peers.size() >= MetadataLogLimits.MAX_ADDRESSES)) {
            return false;
        }
        peers.put(peer.id(), peer);
        return before.isPresent() && !before.get().equals(peer);
    }
}
