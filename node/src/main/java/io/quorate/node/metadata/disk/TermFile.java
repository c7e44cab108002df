package io.quorate.node.metadata.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/**
 * Makes the file with Ratis's current term durable.
 *
 * <p>Ratis replaces the file by a rename, which a power failure can undo until the directory is synced. If entries of
 * that term survived, the term could be reused, with different entries at the same indexes.
 */
public final class TermFile {
    private final Path directory;
    private final Sync sync;
    private FileTime synced = FileTime.fromMillis(0);

    /** Syncs a directory. */
    public interface Sync {
        void directory(Path directory) throws IOException;
    }

    public TermFile(Path directory, Sync sync) {
        this.directory = directory;
        this.sync = sync;
    }

    /** Must be called before each log sync. Syncs the directory only if the term file has changed. */
    public void beforeEntries() throws IOException {
        FileTime written = Files.getLastModifiedTime(directory.resolve("raft-meta"));
        if (!written.equals(synced)) {
            sync.directory(directory);
            synced = written;
        }
    }
}
