/**
 * Reads and writes the RDB files of Redis and Valkey (ADR 66).
 *
 * <p>A file that was saved without a checksum is checked only for its structure. A stream whose stored length is wrong
 * is read with the entries that it has. What Redis itself forgets after a while is ignored: cached scripts, eviction
 * statistics and the idempotency IDs of streams.
 */
@NullMarked
package io.quorate.transfer.rdb;

import org.jspecify.annotations.NullMarked;
