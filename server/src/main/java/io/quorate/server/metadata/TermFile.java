package io.quorate.server.metadata;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/**
 * The file in which Ratis keeps the term of the last election.
 *
 * <p>Ratis renames a new one into its place, which a power failure may undo until the folder is synced. If entries of
 * the term outlasted that, the term could begin a second time, with other entries under the same numbers.
 */
final class TermFile {
    private final Path directory;
    private final Sync sync;
    private FileTime synced = FileTime.fromMillis(0);

    /** Makes what was renamed in a folder durable. */
    interface Sync {
        void directory(Path directory) throws IOException;
    }

    /**
     * @param directory where Ratis keeps the file
     */
    TermFile(Path directory, Sync sync) {
        this.directory = directory;
        this.sync = sync;
    }

    /** Must be called before entries are synced. Later entries are of the same term, or preceded by another call. */
    void beforeEntries() throws IOException {
        FileTime written = Files.getLastModifiedTime(directory.resolve("raft-meta"));
        if (!written.equals(synced)) {
            sync.directory(directory);
            synced = written;
        }
    }
}
