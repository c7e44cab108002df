/**
 * Loads the files of a Redis server into a new or restored node (ADRs 116 and 127).
 *
 * <p>{@link io.quorate.transfer.load.FoundFiles} finds them, and {@link io.quorate.transfer.load.Load} runs the steps. {@code ReplayPlan} reads them
 * once. {@code Replay} then passes the keys of their snapshot to a {@code BulkLoad}, and sends their commands as a migration
 * does, with {@code PostponedExpiry} in place of Redis's suspended expiry.
 *
 * <p>No key that a command uses expires until the end, so it survives if a later command has extended its TTL. So does a field after
 * {@code HPERSIST}, although Redis 8.8 loses it if it loads the files after the former TTL.
 */
@NullMarked
package io.quorate.transfer.load;

import org.jspecify.annotations.NullMarked;
