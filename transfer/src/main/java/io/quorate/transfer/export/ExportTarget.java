package io.quorate.transfer.export;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.index.StoredIndexes;
import java.io.Closeable;
import java.io.IOException;

/** The destination of an export. Not thread-safe. */
public interface ExportTarget extends Closeable {
    /**
     * Opens the target, or discards what it has received since, and returns the progress to start from.
     *
     * @param resume whether to resume an interrupted export, if there is one
     */
    ExportProgress open(String prefix, boolean resume)
            throws IOException, CommandFailedException, RequestFailedException;

    /** Whether a key is to be written. It is asked for each key first. */
    default boolean accepts(Bytes key) throws RequestFailedException {
        return true;
    }

    default boolean holds(CollectionSummary collection) {
        return true;
    }

    void write(WholeKey whole) throws IOException, RequestFailedException;

    /** Writes the search indexes of a stored database, after all keys. */
    default void write(int database, IndexCatalog indexes) throws IOException, RequestFailedException {
        write(StoredIndexes.toKey(database, indexes));
    }

    /** Whether the format holds function libraries, and they could not be read. */
    default boolean lacksLibraries() {
        return false;
    }

    /** Syncs the data written so far, and returns its length. */
    long sync() throws IOException;

    default void saveProgress(ExportProgress progress) throws IOException {}

    /** Gives the synced data its final name. */
    default void finish() throws IOException {}
}
