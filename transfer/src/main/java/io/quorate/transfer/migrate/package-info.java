/**
 * Migration from a live Redis or Valkey (ADR 67).
 *
 * <p>For each shard, a {@code ReplicaLink} stores the snapshot and the replication stream on disk. One {@code Applier}
 * reads them, {@code KeyCopy} and {@code CommandTranslator} turn them into operations, and the {@code TargetWriter}
 * applies each of those exactly once.
 *
 * <p>There are two fallbacks. A key that replaying cannot keep right, for example because it has expired in the target
 * too early or has been evicted, becomes <em>stale</em>: its commands are skipped until it has been copied again, at a known offset of the
 * stream. After a relative TTL, only the TTL is stale and copied.
 * A change to an unknown set of keys, such as a flush, starts a new generation with a new snapshot.
 *
 * <p>For the cutover, a {@code WriteBlock} makes the source reject writes, and the {@code Applier} reaches its last offset.
 *
 * <p>On the way back, a {@code ReverseCopier} finds the changed keys, and a {@code ReverseWriter} replaces them in Redis
 * (ADR 87).
 */
@NullMarked
package io.quorate.transfer.migrate;

import org.jspecify.annotations.NullMarked;
