package io.quorate.node.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Space;
import io.quorate.core.pacing.Pressure;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.StoredChange;
import io.quorate.storage.store.StoreSamples;
import io.quorate.storage.store.json.JsonStore;
import io.quorate.storage.store.rocksdb.Rocks;
import io.quorate.storage.store.rocksdb.RocksStore;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScrubberTest {
    private static final int KEYS = 12;

    private static void write(KeyValueStore store, int partition) {
        List<StoredChange> changes = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            Record record = Record.of(Value.json("v".repeat(100_000)), new Revision(1, 1), 0, Record.NEVER);
            Bytes key = Bytes.utf8("p%d-%02d".formatted(partition, i));
            changes.add(new StoredChange(Space.KEYS, key, Optional.of(record)));
        }
        store.write(new ReplicaMeta(partition, 0, true, 1, new LogPosition(1, 1), 0, ClockOffset.NONE, 0), changes);
    }

    @Test
    void aScrubReadsEverythingAtALimitedRateAndReportsDamage(@TempDir Path directory) throws Exception {
        List<Integer> corrupted = new ArrayList<>();
        try (JsonStore store = JsonStore.open(directory)) {
            for (int partition = 0; partition < 3; partition++) {
                write(store, partition);
            }
            Files.writeString(directory.resolve("p1-11"), "{");
            Scrubber reading = new Scrubber(
                    "w1", store, found -> corrupted.add(found.partition()), () -> new Now(0, 77), () -> Pressure.LIGHT);

            long pauses = 0;
            while (reading.completedMillis() == 0) {
                pauses += reading.step();
            }

            assertThat(corrupted).containsExactly(1);
            assertThat(reading.completedMillis()).isEqualTo(77);
            assertThat(reading.bytes()).isGreaterThan(2 * KEYS * 100_000L);
            assertThat(pauses).isGreaterThan(reading.bytes() / Scrubber.BYTES_PER_SECOND * 1_000);
            reading.close();
        }
    }

    @Test
    void aScrubFindsAFlippedBitInABlobFile(@TempDir Path directory) throws Exception {
        List<Integer> corrupted = new ArrayList<>();
        try (RocksMemory memory = RocksMemory.allocate(RocksSettings.DEFAULT);
                RocksStore store = RocksStore.open(directory.resolve("store"), memory)) {
            for (int partition = 0; partition < 3; partition++) {
                write(store, partition);
            }
            store.sync();
            Rocks.flipABit(Rocks.blobFiles(directory.resolve("store")).getFirst());

            Scrubber reading = new Scrubber(
                    "w1", store, found -> corrupted.add(found.partition()), () -> new Now(0, 77), () -> Pressure.LIGHT);
            while (reading.completedMillis() == 0) {
                reading.step();
            }
            reading.close();
        }
        assertThat(corrupted).containsExactly(1);
    }

    @Test
    void aScrubReadsThePagesOfEveryPartition(@TempDir Path directory) throws Exception {
        try (RocksMemory memory = RocksMemory.allocate(RocksSettings.DEFAULT);
                RocksStore store = RocksStore.open(directory.resolve("store"), memory)) {
            List<StoredChange> pages = StoreSamples.pages(StoreSamples.pagesId("", 1), 1_500);
            store.write(StoreSamples.meta(0, 0, 1), pages);
            store.write(StoreSamples.meta(1, 0, 1), pages);
            Scrubber reading = new Scrubber("w1", store, _ -> {}, () -> new Now(0, 77), () -> Pressure.LIGHT);

            while (reading.completedMillis() == 0) {
                reading.step();
            }

            assertThat(reading.bytes()).isGreaterThan(2 * 1_500 * 100L);
            reading.close();
        }
    }
}
