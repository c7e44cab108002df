package io.quorate.cli.transfer;

import org.jspecify.annotations.Nullable;

/**
 * How far an export has got.
 *
 * @param format 1
 * @param prefix of its keys
 * @param cursor of the next page; empty for the first one
 * @param keys that are written
 * @param bytes of a file with lines: how many the lines of these keys have
 * @param cluster the ID of the cluster that it reads; empty or absent if unknown
 */
record ExportProgress(
        int format,
        String prefix,
        String cursor,
        long keys,
        long bytes,
        @Nullable String cluster) {
    static final int FORMAT = 1;

    /** The progress of an export that has not written anything yet. */
    static ExportProgress start(String prefix) {
        return new ExportProgress(FORMAT, prefix, "", 0, 0, "");
    }

    /** The progress after one more page. */
    ExportProgress afterPage(String next, long pageKeys, long bytesNow, String from) {
        return new ExportProgress(FORMAT, prefix, next, keys + pageKeys, bytesNow, from);
    }
}
