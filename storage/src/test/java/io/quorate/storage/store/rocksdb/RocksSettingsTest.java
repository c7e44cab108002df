package io.quorate.storage.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RocksSettingsTest {
    @ParameterizedTest
    @CsvSource({"2048, 8192, 8192", "24, 8192, 1024", "2048, 40, 40", "2, 8192, 256"})
    void openFilesFitTheDescriptorsAndTheMemory(long mebibytes, int descriptors, int files) throws Exception {
        RocksSettings settings = RocksSettings.within(mebibytes << 20).withDescriptors(descriptors);
        try (RocksMemory memory = RocksMemory.allocate(settings);
                RocksOptions options = new RocksOptions(memory, false)) {
            assertThat(options.database.maxOpenFiles()).isEqualTo(files);
        }
    }
}
