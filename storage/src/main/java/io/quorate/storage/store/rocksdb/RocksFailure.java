package io.quorate.storage.store.rocksdb;

import io.quorate.platform.files.IoErrors;
import io.quorate.storage.store.StoreFormat;
import io.quorate.storage.store.StoreOpenException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Translates RocksDB errors. */
final class RocksFailure {
    static final String FILES_ARE_CORRUPTED = "files are corrupted";

    private RocksFailure() {}

    /** Describes a failure of an open store. */
    static UncheckedIOException ioFailure(Path directory, String operation, RocksDBException cause) {
        String message = "The store in " + directory + " failed while " + operation + ": " + cause.getMessage()
                + (reportsCorruption(cause) ? "; " + FILES_ARE_CORRUPTED : "")
                + ". Previously synced data is preserved.";
        return new UncheckedIOException(new IOException(message, cause));
    }

    /** Whether the status indicates a checksum mismatch, a missing or truncated file, or an unreadable sector. */
    static boolean isCorruption(@Nullable Status status) {
        return status != null
                && (status.getCode() == Status.Code.Corruption || status.getCode() == Status.Code.IOError)
                && status.getSubCode() != Status.SubCode.NoSpace
                && !IoErrors.isEnvironmental(String.valueOf(status.getState()));
    }

    static StoreOpenException openFailure(Path directory, RocksDBException cause) {
        String message = String.valueOf(cause.getMessage());
        if (message.contains("While lock file") || message.contains("lock hold by")) {
            return new StoreOpenException(
                    "The store in " + directory
                            + " is already open in this or another process. Stop that process, or use a different DATA_DIR.",
                    cause);
        }
        if (reportsCorruption(cause)) {
            return StoreFormat.corrupted(directory, "RocksDB cannot read its files", cause);
        }
        return new StoreOpenException("Cannot open the store in " + directory + ": " + message, cause);
    }

    /** Excludes I/O errors, which may come from a write. RocksDB also reports a file that it cannot access as corrupt. */
    private static boolean reportsCorruption(RocksDBException exception) {
        Status status = exception.getStatus();
        return status != null && status.getCode() == Status.Code.Corruption && isCorruption(status);
    }
}
