/**
 * The data directory of a node, which has one layout for all roles (ADR 136, and {@code docs/formats.md}).
 *
 * <p>{@link io.quorate.node.directory.DataDirectory} has the paths and the lock, {@link
 * io.quorate.node.directory.Occupant} tells whose data a directory has, and {@link io.quorate.node.directory.NodeState} is
 * what a node of both roles remembers. Only {@link io.quorate.node.directory.LegacyLayout} knows how release 0.6.0 arranged
 * such a node.
 */
@NullMarked
package io.quorate.node.directory;

import org.jspecify.annotations.NullMarked;
