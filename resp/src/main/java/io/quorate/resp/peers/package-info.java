/**
 * Queries between the Redis servers of a cluster's workers. They share scripts, cursors, subscription counts and client lists
 * through {@code PeerQueries}.
 */
@NullMarked
package io.quorate.resp.peers;

import org.jspecify.annotations.NullMarked;
