/**
 * The commands on keys of any type, and those for the expiry of keys and fields.
 *
 * <p>A numeric {@code SORT} takes an empty string as 0, as Redis 7 does. {@code OBJECT ENCODING} calls a collection a
 * listpack or an intset while it fits into one record. {@code DUMP} omits compression and the active times of
 * consumers.
 */
@NullMarked
package io.quorate.redis.key;

import org.jspecify.annotations.NullMarked;
