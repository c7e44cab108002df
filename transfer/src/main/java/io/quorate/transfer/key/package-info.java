/**
 * The form in which keys travel, and the two ends between which they do.
 *
 * <p>This is the only package of the module that knows the types of values. {@code WholeKey} converts one to RDB and back, {@code
 * RedisCollections} reads one from Redis in small steps, {@code KeyCommands} writes one with commands, and {@code Fingerprint}
 * compares two. All other packages move a key without looking inside.
 */
@NullMarked
package io.quorate.transfer.key;

import org.jspecify.annotations.NullMarked;
