package io.quorate.cli.transfer;

import org.jspecify.annotations.Nullable;

/**
 * The content of an export's progress file.
 *
 * @param format always 1
 * @param prefix the key prefix being exported
 * @param cursor the cursor of the next page; empty for the first page
 * @param keys the number of keys written
 * @param bytes for a JSON Lines file, its length after these keys
 * @param cluster the ID of the source cluster; empty or absent if unknown
 */
record ExportProgress(
        int format,
        String prefix,
        String cursor,
        long keys,
        long bytes,
        @Nullable String cluster) {
    static final int FORMAT = 1;

    static ExportProgress start(String prefix) {
        return new ExportProgress(FORMAT, prefix, "", 0, 0, "");
    }

    ExportProgress afterPage(String next, long pageKeys, long bytesNow, String from) {
        return new ExportProgress(FORMAT, prefix, next, keys + pageKeys, bytesNow, from);
    }
}
