/**
 * The assembly of a node. {@link io.quorate.node.Node} starts from a {@link io.quorate.node.config.NodeConfig}, whichever
 * command has made that.
 */
@NullMarked
package io.quorate.node;

import org.jspecify.annotations.NullMarked;
