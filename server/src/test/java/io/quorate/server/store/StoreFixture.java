package io.quorate.server.store;

import io.quorate.core.port.KeyValueStore;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A store for each test, and the store that a start after a crash finds. */
@SuppressWarnings("NullAway.Init")
abstract class StoreFixture {
    @TempDir
    Path directory;

    KeyValueStore store;
    private Path current;
    private int starts;

    /** The store of a first start in the folder. */
    protected abstract KeyValueStore open(Path directory) throws Exception;

    /** The store of a start after a crash of this one, which is closed afterwards. */
    protected abstract KeyValueStore afterCrash(KeyValueStore crashed, Path directory, Path copy) throws Exception;

    /** Whether a crash leaves exactly what some meta stood for, and not some later changes too. */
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

    /** Replaces the store by the one that a start after a crash finds. */
    final void crash() throws Exception {
        starts++;
        Path copy = directory.resolve("store" + starts);
        store = afterCrash(store, current, copy);
        current = copy;
    }
}
