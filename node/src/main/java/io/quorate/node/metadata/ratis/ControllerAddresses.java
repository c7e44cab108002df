package io.quorate.node.metadata.ratis;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.metadata.MetadataLogLimits;
import io.quorate.node.metadata.MetadataLogSettings;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The controllers' addresses. Precedence: last advertised, then configured, then recorded in the log. */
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

    ControllerPeer of(String id) {
        return find(id).orElseThrow(() -> new IllegalArgumentException("Unknown controller: " + id));
    }

    Optional<ControllerPeer> find(String id) {
        return Optional.ofNullable(peers.getOrDefault(id, logged.get(id)));
    }

    /** Records an address from a Raft configuration. */
    void logged(ControllerPeer peer) {
        logged.put(peer.id(), peer);
    }

    /** Records the address that a controller advertises, and returns whether it changed. */
    boolean advertised(ControllerPeer peer) {
        Optional<ControllerPeer> before = find(peer.id());
        if (peer.id().equals(self) || (before.isEmpty() && peers.size() >= MetadataLogLimits.MAX_ADDRESSES)) {
            return false;
        }
        peers.put(peer.id(), peer);
        return before.isPresent() && !before.get().equals(peer);
    }
}
