package io.quorate.server.store.rocksdb;

import io.quorate.server.store.StoreFormat;
import io.quorate.server.store.StoreOpenException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Says what it means when RocksDB fails. */
final class RocksFailure {
    static final String FILES_ARE_DAMAGED = "files are damaged";

    private RocksFailure() {}

    /** Describes a failure of an open store. */
    static UncheckedIOException ioFailure(Path directory, String operation, RocksDBException cause) {
        String message = "the store in " + directory + " failed while " + operation + ": " + cause.getMessage()
                + (is(cause, Status.Code.Corruption) ? "; " + FILES_ARE_DAMAGED : "")
                + "; what was synced before is kept";
        return new UncheckedIOException(new IOException(message, cause));
    }

    /**
     * Whether files could not be read because of what is on the disk: a checksum is wrong, a file is missing or cut
     * off, or a sector cannot be read. A process that may open no more files says nothing about the disk.
     */
    static boolean isCorruption(@Nullable Status status) {
        if (status == null || status.getSubCode() == Status.SubCode.NoSpace) {
            return false;
        }
        boolean cannotOpen = String.valueOf(status.getState()).contains("open files");
        return status.getCode() == Status.Code.Corruption || (status.getCode() == Status.Code.IOError && !cannotOpen);
    }

    /** Describes why a store cannot be opened. */
    static StoreOpenException openFailure(Path directory, RocksDBException cause) {
        String message = String.valueOf(cause.getMessage());
        if (message.contains("While lock file") || message.contains("lock hold by")) {
            return new StoreOpenException(
                    "the store in " + directory
                            + " is in use by another process, or twice in this one: stop that first,"
                            + " or choose another DATA_DIR",
                    cause);
        }
        if (is(cause, Status.Code.Corruption)) {
            return StoreFormat.damaged(directory, "RocksDB cannot read its files", cause);
        }
        return new StoreOpenException("the store in " + directory + " cannot be opened: " + message, cause);
    }

    private static boolean is(RocksDBException exception, Status.Code code) {
        Status status = exception.getStatus();
        return status != null && status.getCode() == code;
    }
}
