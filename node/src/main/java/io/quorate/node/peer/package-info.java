/**
 * Connections between nodes, which carry ordered streams of opaque payloads. This package has the interface, {@link
 * io.quorate.node.peer.PeerLinks}, and {@code link} has the implementation.
 */
@NullMarked
package io.quorate.node.peer;

import org.jspecify.annotations.NullMarked;
