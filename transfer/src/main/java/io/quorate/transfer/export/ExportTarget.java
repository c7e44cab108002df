package io.quorate.transfer.export;

import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeyTarget;
import java.io.Closeable;
import java.io.IOException;

/** The destination of an export. By default it is a stream, which cannot discard anything. Not thread-safe. */
public interface ExportTarget extends KeyTarget, Closeable {
    /**
     * Opens the target, or discards what it has received since, and returns the progress to start from.
     *
     * @param resume whether to resume an interrupted export, if there is one
     */
    default ExportProgress open(KeyPrefix scope, boolean resume) throws IOException, CommandFailedException {
        if (resume) {
            throw CommandFailedException.usage("An export to standard output cannot be resumed. Specify a file.");
        }
        return ExportProgress.start(scope, "");
    }

    /** Whether a key is to be written. It is asked before the elements are read. */
    default boolean accepts(Item.Key listed) {
        return true;
    }

    /** Syncs the data written so far, and returns its length. */
    default long sync() throws IOException {
        return 0;
    }

    default void saveProgress(ExportProgress progress) throws IOException {}

    /** Gives the synced data its final name. */
    default void finish() throws IOException, CommandFailedException {}

    @Override
    default void close() throws IOException {}
}
