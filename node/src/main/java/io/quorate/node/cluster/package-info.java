/** The local cluster of {@code quorate up}: its data directory, its layout, and the supervision of its nodes. */
@NullMarked
package io.quorate.node.cluster;

import org.jspecify.annotations.NullMarked;
