package io.quorate.transfer.export;

import io.quorate.core.key.KeyPrefix;
import org.jspecify.annotations.Nullable;

/**
 * The content of an export's progress file.
 *
 * @param format 2. In format 1, the keys that have been written lack their databases
 * @param prefix the {@linkplain KeyPrefix#encode encoded} scope of the export
 * @param cursor the cursor of the next page; empty for the first page
 * @param keys the number of keys written
 * @param bytes for a file, its length after these keys
 * @param cluster the ID of the source cluster; empty or absent if unknown
 * @param layout the options that decide how an RDB file is written; empty or absent for JSON
 */
public record ExportProgress(
        int format,
        String prefix,
        String cursor,
        long keys,
        long bytes,
        @Nullable String cluster,
        @Nullable String layout) {
    static final int FORMAT = 2;

    static ExportProgress start(KeyPrefix scope, String layout) {
        return new ExportProgress(FORMAT, scope.encode().asUtf8().orElseThrow(), "", 0, 0, "", layout);
    }

    ExportProgress afterPage(String next, long keysNow, long bytesNow, String from) {
        return new ExportProgress(FORMAT, prefix, next, keysNow, bytesNow, from, layout);
    }
}
