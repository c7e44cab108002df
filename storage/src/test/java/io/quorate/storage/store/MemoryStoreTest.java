package io.quorate.storage.store;

import io.quorate.core.port.KeyValueStore;
import java.nio.file.Path;

class MemoryStoreTest extends KeyValueStoreContract {
    @Override
    protected KeyValueStore open(Path directory) {
        return new MemoryStore();
    }

    @Override
    protected KeyValueStore afterCrash(KeyValueStore crashed, Path directory, Path copy) {
        KeyValueStore next = ((MemoryStore) crashed).afterCrash();
        crashed.close();
        return next;
    }
}
