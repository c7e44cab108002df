/** Microbenchmarks of the Redis protocol. They are in its package because the measured classes are package-private. */
@NullMarked
package io.quorate.server.redis.protocol;

import org.jspecify.annotations.NullMarked;
