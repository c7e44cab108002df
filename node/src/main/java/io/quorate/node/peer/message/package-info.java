/** Puts the core's messages on peer links: small ones in batches, and large ones in fragments. */
@NullMarked
package io.quorate.node.peer.message;

import org.jspecify.annotations.NullMarked;
