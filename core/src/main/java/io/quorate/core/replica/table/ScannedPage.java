package io.quorate.core.replica.table;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import java.util.List;
import java.util.Optional;

/**
 * One page of a scan.
 *
 * @param records in ascending order; empty if only the count was requested
 * @param next the key at which to continue; empty at the end
 * @param expiresMillis the earliest expiry among the keys, in log time
 */
public record ScannedPage(List<KeyedRecord> records, int count, Optional<Bytes> next, long expiresMillis) {}
