package io.quorate.server.store.json;

import io.quorate.server.store.Closing;
import io.quorate.server.store.StoreOpenException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.StandardOpenOption;

/** An exclusive lock on a JSON store, also within one process. The operating system releases it on exit. */
final class JsonDirectoryLock {
    private final FileChannel file;

    private JsonDirectoryLock(FileChannel file) {
        this.file = file;
    }

    /** Creates the directories and acquires the lock; fails if it is held. */
    static JsonDirectoryLock acquire(JsonLayout layout) throws StoreOpenException {
        try {
            layout.create();
            FileChannel file = FileChannel.open(layout.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!locked(file)) {
                file.close();
                throw new StoreOpenException("The store in " + layout.root()
                        + " is already open in this or another process. Stop that process, or use a different"
                        + " DATA_DIR.");
            }
            return new JsonDirectoryLock(file);
        } catch (IOException e) {
            throw new StoreOpenException("Cannot use directory " + layout.root() + ": " + e, e);
        }
    }

    private static boolean locked(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException here) {
            return false;
        }
    }

    void release() {
        Closing.quietly(file);
    }
}
