/** Queries between the Redis servers of a cluster's workers, and the script cache that they share through them. */
@NullMarked
package io.quorate.server.redis.peers;

import org.jspecify.annotations.NullMarked;
