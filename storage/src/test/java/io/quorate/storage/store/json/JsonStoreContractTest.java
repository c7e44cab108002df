package io.quorate.storage.store.json;

import io.quorate.core.port.KeyValueStore;
import io.quorate.storage.store.KeyValueStoreContract;
import io.quorate.storage.store.StoreSamples;
import java.nio.file.Path;

class JsonStoreContractTest extends KeyValueStoreContract {
    @Override
    protected KeyValueStore open(Path directory) throws Exception {
        return JsonStore.open(directory);
    }

    @Override
    protected KeyValueStore afterCrash(KeyValueStore crashed, Path directory, Path copy) throws Exception {
        StoreSamples.copy(directory, copy);
        crashed.close();
        return JsonStore.open(copy);
    }

    @Override
    protected boolean isExactAfterCrash() {
        return false;
    }
}
