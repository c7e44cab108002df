package io.quorate.transfer.importer;

import org.jspecify.annotations.Nullable;

/**
 * The content of an import's progress file.
 *
 * @param format 2; format 1 has neither a cluster nor a checksum
 * @param keyPrefix prepended to every key
 * @param cluster the ID of the target cluster; empty if unknown
 * @param place every record before this position has a final outcome
 * @param counts the outcomes of those records
 */
record ImportProgress(
        int format, String keyPrefix, @Nullable String cluster, Position place, ImportCounts counts) {
    static final int FORMAT = 2;

    /**
     * A position in the input.
     *
     * @param number how many records precede it, including malformed ones
     * @param checksum their CRC32C, in hexadecimal
     */
    record Position(long number, @Nullable String checksum) {}

    static ImportProgress start(String keyPrefix, String cluster) {
        return new ImportProgress(FORMAT, keyPrefix, cluster, new Position(0, "0"), ImportCounts.NONE);
    }

    ImportProgress at(Position other, ImportCounts more) {
        return new ImportProgress(FORMAT, keyPrefix, cluster, other, counts.plus(more));
    }
}
