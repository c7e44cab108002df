package io.quorate.storage.store.rocksdb.shared;

import io.quorate.platform.files.DurableFiles;
import io.quorate.storage.store.StoreOpenException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/** Loads RocksDB's native library once: from {@code java.library.path}, or else from a temporary copy. */
public final class RocksLibrary {
    private static boolean loaded;

    private RocksLibrary() {}

    public static synchronized void load() throws StoreOpenException {
        if (loaded) {
            return;
        }
        try {
            if (!loadUnpacked()) {
                loadCopy();
            }
            RocksDB.loadLibrary();
        } catch (IOException | UnsatisfiedLinkError e) {
            throw new StoreOpenException(
                    "Cannot load the RocksDB native library from " + System.getProperty("java.io.tmpdir") + ": "
                            + e.getMessage()
                            + ". Use -Djava.io.tmpdir=DIR to choose a directory that has free space and is not"
                            + " mounted noexec.",
                    e);
        }
        loaded = true;
    }

    @SuppressWarnings("restricted") // The launcher enables native access.
    private static boolean loadUnpacked() {
        try {
            System.loadLibrary(Environment.getJniLibraryName("rocksdb"));
            return true;
        } catch (UnsatisfiedLinkError absent) {
            return false;
        }
    }

    private static void loadCopy() throws IOException {
        Path copy = Files.createTempDirectory("quorate-rocksdb-");
        try {
            NativeLibraryLoader.getInstance().loadLibrary(copy.toString());
        } finally {
            // The library stays mapped. RocksDB's own cleanup would leak the copy if the process is killed.
            DurableFiles.deleteTree(copy);
        }
    }
}
