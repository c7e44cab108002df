package io.quorate.storage.store;

import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.core.log.Space;
import io.quorate.core.port.KeyValueStore;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the contract without faults, and checks that injected faults behave like disk errors. */
class FaultyStoreTest extends KeyValueStoreContract {
    private MemoryStore inner = new MemoryStore();

    @Override
    protected KeyValueStore open(Path directory) {
        return new FaultyStore(inner);
    }

    @Override
    protected KeyValueStore afterCrash(KeyValueStore crashed, Path directory, Path copy) {
        inner = inner.afterCrash();
        crashed.close();
        return new FaultyStore(inner);
    }

    @Test
    void aFailedWriteChangesNothing() {
        FaultyStore faulty = (FaultyStore) store;
        faulty.fail(FaultyStore.Call.WRITE);
        assertThatExceptionOfType(UncheckedIOException.class)
                .isThrownBy(() -> faulty.write(meta(5, 0, 1), List.of(put("a", record(1, "one")))));
        assertThat(faulty.replicas()).isEmpty();

        faulty.recover(FaultyStore.Call.WRITE);
        faulty.write(meta(5, 0, 1), List.of(put("a", record(1, "one"))));
        assertThat(faulty.read(5, Space.KEYS, key("a"))).contains(record(1, "one"));
    }

    @Test
    void aCrashAfterAFailedSyncLosesTheWrite() {
        FaultyStore faulty = (FaultyStore) store;
        faulty.write(meta(5, 0, 1), List.of(put("a", record(1, "one"))));
        faulty.fail(FaultyStore.Call.SYNC);

        assertThatExceptionOfType(UncheckedIOException.class).isThrownBy(faulty::sync);
        assertThat(inner.afterCrash().replicas()).isEmpty();
    }
}
