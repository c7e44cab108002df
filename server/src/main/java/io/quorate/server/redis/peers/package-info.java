/**
 * Queries between the Redis servers of a cluster's workers. They share scripts, subscription counts and client lists
 * through {@code PeerQueries}, and SCAN cursors through {@code PositionSource}.
 */
@NullMarked
package io.quorate.server.redis.peers;

import org.jspecify.annotations.NullMarked;
