/**
 * What the start of a node with both roles does with its data directory and with Redis's files (ADRs 127 and 136).
 *
 * <p>{@code DirectoryOwner} keeps it from locking the directory of another command. {@code DirectoryState} then says what
 * earlier starts and operators have left, and {@link io.quorate.node.startup.DirectoryStart} acts on that.
 */
@NullMarked
package io.quorate.node.startup;

import org.jspecify.annotations.NullMarked;
