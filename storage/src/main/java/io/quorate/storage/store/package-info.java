/**
 * Code shared by the two implementations of {@link io.quorate.core.port.KeyValueStore}, {@code rocksdb} and {@code
 * json}: metadata formats, the generation rule, snapshot chunks and durable file operations. The two subpackages do not
 * depend on each other.
 *
 * <p>docs/formats.md lists the versions of all formats.
 */
@NullMarked
package io.quorate.storage.store;

import org.jspecify.annotations.NullMarked;
