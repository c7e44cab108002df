/**
 * The commands on streams and their consumer groups.
 *
 * <p>Unlike in Redis, {@code XREADGROUP CLAIM} takes released entries, and those of one millisecond, in the order of
 * their IDs. A trim with {@code ~} spares less than a node of Redis: 100 entries, or 4 KiB by the size of the oldest.
 */
@NullMarked
package io.quorate.redis.stream;

import org.jspecify.annotations.NullMarked;
