package io.quorate.storage.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.log.KeyRanges;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompactionBacklogTest {
    @Test
    void theBacklogGrowsWithFlushedFilesAndEndsWithACompaction(@TempDir Path directory) throws Exception {
        try (RocksMemory memory = RocksMemory.allocate(RocksSettings.DEFAULT);
                RocksDatabase database = RocksDatabase.open(directory, memory, false);
                var _ = database.enter()) {
            database.stopCompacting();
            flushFiles(database, 26);
            assertThat(database.compactionBacklog()).isZero();

            flushFiles(database, 8);
            assertThat(database.compactionBacklog()).isEqualTo(50);

            KeyRanges all = new KeyRanges(List.of(Bytes.wrap(DataKeys.begin(0, 1)), Bytes.wrap(DataKeys.end(0, 1))));
            database.compactor.deleted(all, KeyRanges.NONE);
            database.compactor.resume();
            Rocks.await(() -> database.compactionBacklog() == 0);
        }
    }

    private static void flushFiles(RocksDatabase database, int files) {
        for (int file = 0; file < files; file++) {
            try (RocksBatch batch = database.batch(0)) {
                batch.put(RocksFamily.DATA, DataKeys.of(0, 1, Bytes.utf8("key")), new byte[1]);
                batch.write();
            }
            database.flush();
        }
    }
}
