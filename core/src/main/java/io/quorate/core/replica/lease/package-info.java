/**
 * The leader's side of leases. {@code Rules.leaseHolds} defines validity, and {@code follow.Fencing} is the follower's
 * side.
 */
@NullMarked
package io.quorate.core.replica.lease;

import org.jspecify.annotations.NullMarked;
