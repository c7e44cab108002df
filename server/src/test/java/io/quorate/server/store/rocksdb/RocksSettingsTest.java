package io.quorate.server.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RocksSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "2048, 65536, 1, 8192",
        "2048, 65536, 16, 2048",
        "24, 65536, 1, 1024",
        "2048, 1024, 1, 256",
        "2048, -1, 1, 256"
    })
    void openFilesFitTheDescriptorsAndTheMemory(long mebibytes, long descriptors, int loops, int files)
            throws Exception {
        RocksSettings settings = RocksSettings.within(mebibytes << 20).withDescriptors(descriptors, loops);
        try (RocksMemory memory = RocksMemory.allocate(settings);
                RocksOptions options = new RocksOptions(memory, false)) {
            assertThat(options.database().maxOpenFiles()).isEqualTo(files);
        }
    }
}
