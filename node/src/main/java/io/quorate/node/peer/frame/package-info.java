/**
 * Framing for peer connections: the frame format, an incremental decoder and the send queue.
 *
 * <p>docs/formats.md lists the versions of all formats.
 */
@NullMarked
package io.quorate.node.peer.frame;

import org.jspecify.annotations.NullMarked;
