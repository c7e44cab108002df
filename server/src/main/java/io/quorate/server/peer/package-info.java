/**
 * Connections between nodes, which carry ordered streams of opaque payloads. {@link io.quorate.server.peer.PeerLinks}
 * is the interface, and {@link io.quorate.server.peer.TcpPeerNetwork} explains the design.
 */
@NullMarked
package io.quorate.server.peer;

import org.jspecify.annotations.NullMarked;
