package io.quorate.server.store.json;

import io.quorate.server.store.Closing;
import io.quorate.server.store.StoreOpenException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.StandardOpenOption;

/** Keeps a second store, in this process or another, out of a folder; the system releases it when the process ends. */
final class JsonDirectoryLock {
    private final FileChannel file;

    private JsonDirectoryLock(FileChannel file) {
        this.file = file;
    }

    /** Makes the folders and takes the lock; refused when somebody has it. */
    static JsonDirectoryLock acquire(JsonLayout layout) throws StoreOpenException {
        try {
            layout.create();
            FileChannel file = FileChannel.open(layout.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!locked(file)) {
                file.close();
                throw new StoreOpenException("the store in " + layout.root()
                        + " is in use by another process, or twice in this one: stop that first, or choose another"
                        + " DATA_DIR");
            }
            return new JsonDirectoryLock(file);
        } catch (IOException e) {
            throw new StoreOpenException("the folder " + layout.root() + " cannot be used: " + e, e);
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
