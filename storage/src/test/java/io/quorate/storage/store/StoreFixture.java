package io.quorate.storage.store;

import io.quorate.core.port.KeyValueStore;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Opens a store for each test and simulates crashes. */
@SuppressWarnings("NullAway.Init")
abstract class StoreFixture {
    @TempDir
    Path directory;

    KeyValueStore store;
    private Path current;
    private int starts;

    /** Opens a new store in the directory. */
    protected abstract KeyValueStore open(Path directory) throws Exception;

    /** Closes the store and returns what a restart after a crash would find. */
    protected abstract KeyValueStore afterCrash(KeyValueStore crashed, Path directory, Path copy) throws Exception;

    /** Whether the records after a crash always match the meta, without any later changes. */
    protected boolean isExactAfterCrash() {
        return true;
    }

    @BeforeEach
    final void openStore() throws Exception {
        current = directory.resolve("store");
        store = open(current);
    }

    @AfterEach
    final void closeStore() {
        store.close();
    }

    /** Replaces the store with the result of a crash and restart. */
    final void crash() throws Exception {
        starts++;
        Path copy = directory.resolve("store" + starts);
        store = afterCrash(store, current, copy);
        current = copy;
    }
}
