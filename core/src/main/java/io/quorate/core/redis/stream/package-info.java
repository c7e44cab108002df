/** The commands on streams and their consumer groups. */
@NullMarked
package io.quorate.core.redis.stream;

import org.jspecify.annotations.NullMarked;
