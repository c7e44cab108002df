/**
 * Queries between the Redis servers of a cluster's workers. They share scripts, subscription counts and client lists
 * through {@code PeerQueries}. Below feature level 7, SCAN cursors are kept in {@code ScanPositions}.
 */
@NullMarked
package io.quorate.resp.peers;

import org.jspecify.annotations.NullMarked;
