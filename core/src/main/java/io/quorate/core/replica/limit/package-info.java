/**
 * The size limits of Redis databases (ADR 84). A leader's {@code SizeLimits} has a {@code LimitedDatabase} for each, which measures
 * it and admits its writes. Its {@code Evictor} deletes the keys that rank lowest in the {@code EvictionOrder},
 * as a {@code KeySample} shows (ADR 84).
 */
@NullMarked
package io.quorate.core.replica.limit;

import org.jspecify.annotations.NullMarked;
