/**
 * Peer links over TCP and in memory: handshakes, reconnects, send queues and keepalives. {@link
 * io.quorate.node.peer.link.TcpPeerNetwork} explains the design.
 */
@NullMarked
package io.quorate.node.peer.link;

import org.jspecify.annotations.NullMarked;
