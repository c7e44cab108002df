/**
 * The leader's side of replication. {@code LeaderTerm} tracks each peer's {@code Progress}; {@code Replicator} sends
 * entries, or a snapshot if they have been trimmed.
 */
@NullMarked
package io.quorate.core.replica.catchup;

import org.jspecify.annotations.NullMarked;
