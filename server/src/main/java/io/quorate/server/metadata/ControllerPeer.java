package io.quorate.server.metadata;

import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.ratis.protocol.RaftPeer;

/**
 * A member of the group of controllers.
 *
 * @param id 1 to 64 letters, digits, dots, underscores or hyphens; unique in the group
 * @param http its address for clients and workers; may be empty
 * @param host the name or address under which the other controllers reach it
 * @param port its port for the other controllers, 1 to 65535
 */
public record ControllerPeer(String id, String http, String host, int port) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    public ControllerPeer {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("A controller's id has 1 to 64 letters, digits, '.', '_' or '-': " + id);
        }
        if (host.isBlank() || host.chars().anyMatch(Character::isWhitespace)) {
            throw new IllegalArgumentException(
                    "Controller " + id + " needs a host name or address, not '" + host + "'");
        }
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("Controller " + id + " needs a port from 1 to 65535, not " + port);
        }
    }

    /** A controller without an address for clients. */
    public ControllerPeer(String id, String host, int port) {
        this(id, "", host, port);
    }

    /** Host and port as one address, an IPv6 address in brackets. */
    public String address() {
        boolean bareIpv6 = host.indexOf(':') >= 0 && !host.startsWith("[");
        return (bareIpv6 ? "[" + host + "]" : host) + ":" + port;
    }

    /**
     * A controller with host and port as one address.
     *
     * @throws IllegalArgumentException when id or address have another form
     */
    public static ControllerPeer at(String id, String http, String address) {
        int colon = address.lastIndexOf(':');
        return new ControllerPeer(
                id, http, address.substring(0, Math.max(0, colon)), Integer.parseInt(address.substring(colon + 1)));
    }

    static ControllerPeer of(RaftPeer peer) {
        return at(peer.getId().toString(), Objects.requireNonNullElse(peer.getClientAddress(), ""), peer.getAddress());
    }

    /** As the log names it once the group has changed; the group that a log begins with has no HTTP addresses. */
    RaftPeer toRaftPeer() {
        return RaftPeer.newBuilder()
                .setId(id)
                .setAddress(address())
                .setClientAddress(http)
                .build();
    }
}
