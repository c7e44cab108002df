/**
 * A whole key in the Redis protocol: {@code KeyDump} reads it, {@code KeyCommands} writes it, and {@code Fingerprint} compares
 * it. The migrations and the loader move keys only through these, and so do not know the types of values.
 */
@NullMarked
package io.quorate.transfer.dump;

import org.jspecify.annotations.NullMarked;
