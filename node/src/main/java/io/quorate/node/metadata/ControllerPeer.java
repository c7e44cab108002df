package io.quorate.node.metadata;

import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.ratis.protocol.RaftPeer;

/**
 * A member of the controller group.
 *
 * @param id 1 to 64 letters, digits, dots, underscores or hyphens; unique in the group
 * @param http the address for clients and workers; may be empty
 * @param host the host name or IP address for Raft traffic
 * @param port the Raft port, 1 to 65535
 */
public record ControllerPeer(String id, String http, String host, int port) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    public ControllerPeer {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "A controller ID must be 1 to 64 letters, digits, '.', '_' or '-': " + id);
        }
        if (host.isBlank() || host.chars().anyMatch(Character::isWhitespace)) {
            throw new IllegalArgumentException(
                    "Controller " + id + " needs a host name or address, not '" + host + "'");
        }
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("Controller " + id + " needs a port from 1 to 65535, not " + port);
        }
    }

    /** A controller without an HTTP address. */
    public ControllerPeer(String id, String host, int port) {
        this(id, "", host, port);
    }

    /** Returns {@code host:port}, with an IPv6 address in brackets. */
    public String address() {
        boolean bareIpv6 = host.indexOf(':') >= 0 && !host.startsWith("[");
        return (bareIpv6 ? "[" + host + "]" : host) + ":" + port;
    }

    /**
     * Parses a {@code host:port} address.
     *
     * @throws IllegalArgumentException if the ID or the address is malformed
     */
    public static ControllerPeer at(String id, String http, String address) {
        int colon = address.lastIndexOf(':');
        return new ControllerPeer(
                id, http, address.substring(0, Math.max(0, colon)), Integer.parseInt(address.substring(colon + 1)));
    }

    public static ControllerPeer of(RaftPeer peer) {
        return at(peer.getId().toString(), Objects.requireNonNullElse(peer.getClientAddress(), ""), peer.getAddress());
    }

    /** The peer as logged after a membership change. The initial configuration has no HTTP addresses. */
    public RaftPeer toRaftPeer() {
        return RaftPeer.newBuilder()
                .setId(id)
                .setAddress(address())
                .setClientAddress(http)
                .build();
    }
}
