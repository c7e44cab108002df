package io.quorate.cli.transfer;

import io.quorate.api.KeyedRecord;
import io.quorate.cli.collection.ElementSpool;
import java.io.IOException;
import java.util.List;

/** The destination of an export. */
public interface ExportTarget extends AutoCloseable {
    /**
     * Opens the target, and returns the progress to start from.
     *
     * @param resume whether to resume an interrupted export, if there is one
     */
    ExportProgress open(String prefix, boolean resume) throws IOException, InvalidTransferException;

    /** Writes a page, and returns the total length of the JSON Lines output, or 0 for a directory. */
    long write(List<KeyedRecord> page) throws IOException;

    /** Like {@link #write(List)}, for one collection. Only if the target {@link #holdsCollections}. */
    long write(KeyedRecord collection, ElementSpool elements) throws IOException;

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
