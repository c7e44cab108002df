/**
 * Keeps Lucene indexes equal to the keys of a replica, and runs queries on them (ADR 125).
 *
 * <p>A write takes this path:
 *
 * <ol>
 * <li>{@code core.replica.index}: {@code ReplicaIndexes} notes its key, and later starts an update on a snapshot.
 * <li>{@code PartitionIndexes} reads the definitions, which {@code redis.search} has stored, if they have changed.
 * <li>Each {@code DerivedIndex} compares the key with its document. A {@code Layout} maps its content to Lucene's fields.
 * </ol>
 *
 * <p>A query takes this one:
 *
 * <ol>
 * <li>{@code core.replica.lead.redis}: {@code Searches} waits for an update that has all committed writes.
 * <li>The {@code IndexView} of that update passes the index and the snapshot to the packages {@code query} or
 *     {@code aggregate}, which know nothing of replication or expiry.
 * </ol>
 */
@NullMarked
package io.quorate.search;

import org.jspecify.annotations.NullMarked;
