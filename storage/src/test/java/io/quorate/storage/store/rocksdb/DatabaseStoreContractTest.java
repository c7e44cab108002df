package io.quorate.storage.store.rocksdb;

import io.quorate.core.port.KeyValueStore;
import io.quorate.storage.store.KeyValueStoreContract;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

@SuppressWarnings("NullAway.Init")
class DatabaseStoreContractTest extends KeyValueStoreContract {

    private static RocksMemory memory;

    @BeforeAll
    static void allocate() throws Exception {
        memory = RocksMemory.allocate(RocksSettings.DEFAULT);
    }

    @AfterAll
    static void free() {
        memory.close();
    }

    @Override
    protected KeyValueStore open(Path directory) throws Exception {
        return RocksStore.open(directory, memory);
    }

    @Override
    protected KeyValueStore afterCrash(KeyValueStore crashed, Path directory, Path copy) throws Exception {
        Rocks.copyQuiet((RocksStore) crashed, directory, copy);
        crashed.close();
        return RocksStore.open(copy, memory);
    }
}
