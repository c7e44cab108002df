/** The connections of all commands to Redis, to Sentinel and to the Redis port of a worker. */
@NullMarked
package io.quorate.transfer.redis;

import org.jspecify.annotations.NullMarked;
