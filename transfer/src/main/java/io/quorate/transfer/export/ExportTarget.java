package io.quorate.transfer.export;

import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeyTarget;
import java.io.Closeable;
import java.io.IOException;

/** The destination of an export. Not thread-safe. */
public interface ExportTarget extends KeyTarget, Closeable {
    /**
     * Opens the target, or discards what it has received since, and returns the progress to start from.
     *
     * @param resume whether to resume an interrupted export, if there is one
     */
    ExportProgress open(KeyPrefix scope, boolean resume) throws IOException, CommandFailedException;

    /** Whether a key is to be written. It is asked before the elements are read. */
    default boolean accepts(Item.Key listed) {
        return true;
    }

    /** Syncs the data written so far, and returns its length. */
    long sync() throws IOException;

    default void saveProgress(ExportProgress progress) throws IOException {}

    /** Gives the synced data its final name. */
    default void finish() throws IOException, CommandFailedException {}
}
