package io.quorate.node.wiring.controller;

import io.quorate.node.config.ControllerConfig;
import io.quorate.node.config.Network;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.wiring.NodeContext;
import java.util.List;

/** All that a controller starts from. */
public record ControllerOptions(NodeContext node) {
    String id() {
        return node.identity()
                .map(NodeIdentity::controllerId)
                .or(node.config()::id)
                .orElse(NodeConfig.FIRST_CONTROLLER);
    }

    /** Whether it waits to be added to a group if it is empty. */
    boolean joins() {
        return node.identity().map(own -> !own.isFounder()).orElse(config().joins());
    }

    ControllerConfig config() {
        return node.config().controller();
    }

    Network network() {
        return node.config().network();
    }

    /** The initial controllers, including this one. */
    List<ControllerPeer> group() {
        return config().group().isEmpty()
                ? List.of(new ControllerPeer(
                        id(), network().url(), network().peerHost(), network().peerPort()))
                : config().group();
    }

    /** The advertised addresses of this controller. */
    public ControllerPeer self() {
        return group().stream()
                .filter(peer -> peer.id().equals(id()))
                .findFirst()
                .orElseThrow();
    }
}
