package io.quorate.api;

import java.util.List;
import java.util.Optional;

/** The outcome of a partition scan. */
public sealed interface ScanOutcome {
    /**
     * All matching keys from the start of the scan up to {@code next}, in ascending order.
     *
     * @param records empty if only the count was requested
     * @param count the number of keys
     * @param next the start of the next page; empty on the last page
     * @param served the replica that served the scan, and its applied revision
     */
    record Page(List<KeyedRecord> records, int count, Optional<Bytes> next, ReadOutcome.Served served)
            implements ScanOutcome {}

    /** The scan failed. Scans have no side effects, so a retry is safe. */
    record NotServed(Problem problem, String detail) implements ScanOutcome {}
}
