package io.quorate.cli.export;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.collection.ElementSpool;
import io.quorate.cli.transfer.InvalidTransferException;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** The destination of an export. */
public interface ExportTarget extends AutoCloseable {
    /**
     * Opens the target, and returns the progress to start from.
     *
     * @param resume whether to resume an interrupted export, if there is one
     */
    ExportProgress open(String prefix, boolean resume)
            throws IOException, InvalidTransferException, RequestFailedException;

    /** Writes a page, and returns the total length of the output, or 0 for a directory. */
    long write(List<KeyedRecord> page) throws IOException;

    /** Like {@link #write(List)}, for one collection. Only if the target {@link #holdsCollections}. */
    long write(KeyedRecord collection, ElementSpool elements) throws IOException;

    /** Whether a key is to be written. It is asked for each key first. */
    default boolean accepts(Bytes key) throws RequestFailedException {
        return true;
    }

    /** Reads and writes some of these collections in a quicker way, if the target has one, and returns their keys. */
    default Set<Bytes> copy(List<Bytes> collections) throws IOException {
        return Set.of();
    }

    default boolean holdsCollections() {
        return true;
    }

    /** Syncs the data written so far, and then saves the progress. */
    void saveProgress(ExportProgress progress) throws IOException;

    /** Syncs the output and renames it to its final name. */
    void finish() throws IOException;

    @Override
    void close() throws IOException;
}
