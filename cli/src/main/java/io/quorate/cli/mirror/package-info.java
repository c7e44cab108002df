/**
 * Keeps the keys of two clusters equal.
 *
 * <p>Watches and listings only say which keys to look at. {@link io.quorate.cli.mirror.Reconciler} reads such a key on both
 * sides, and its last {@link io.quorate.cli.mirror.MergeBase} tells which side has changed. So a change that no watch saw,
 * a deletion too, is found after a break of any length.
 */
@NullMarked
package io.quorate.cli.mirror;

import org.jspecify.annotations.NullMarked;
