/** Framing for peer connections: the frame format, an incremental decoder and the send queue. */
@NullMarked
package io.quorate.server.peer.frame;

import org.jspecify.annotations.NullMarked;
