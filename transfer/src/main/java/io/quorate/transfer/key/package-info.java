/**
 * The form in which keys travel, and the two ends between which they do.
 *
 * <p>This is the only package of the module that knows the types of values. All others move a {@link
 * io.quorate.transfer.key.WholeKey} without looking inside.
 */
@NullMarked
package io.quorate.transfer.key;

import org.jspecify.annotations.NullMarked;
