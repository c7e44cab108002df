/**
 * The follower's side of replication. {@code Follower} appends and acknowledges entries, {@code Fencing} honors
 * granted leases and replies to fences, and {@code SnapshotReceiver} replaces missing or corrupted state.
 */
@NullMarked
package io.quorate.core.replica.follow;

import org.jspecify.annotations.NullMarked;
