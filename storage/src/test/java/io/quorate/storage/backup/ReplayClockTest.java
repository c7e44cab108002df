package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.access.AccessRules;
import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.storage.ChunkedSnapshotSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup stores log times. Replay converts them to wall-clock times with the restore point's clock offset. */
class ReplayClockTest {
    private static final long LOG_TIME = 1_750_000_000_000L;
    private static final long TTL = 600_000;
    private static final Bytes KEY = Bytes.utf8("k");

    private final Archive archive =
            new Archive("target", new BackedUpCluster.MemoryStorage(), new BackupFormatV1(Optional.empty()));

    private static RestorePoint restorePointAt(long index) {
        return new RestorePoint(index, index, List.of(new LogPosition(1, index)), Partitioner.SHA256, Optional.empty());
    }

    /** Creates a full backup with one key at entry 1, and an entry 2 that logs another offset. */
    private Catalog backUp(Path directory, ClockOffset atCopy, ClockOffset later) {
        Record record = Record.of(Value.json("1"), new Revision(1, 1), LOG_TIME, LOG_TIME + TTL);
        var records = List.of(new KeyRecordsV1.KeyRecord(Space.KEYS, KEY, record));
        var source = new ChunkedSnapshotSource(records.iterator(), 0, () -> {});
        BackupFile copy = archive.writeFullBackup(0, new LogPosition(1, 1), LOG_TIME, source, _ -> {})
                .with(atCopy);
        Spool spool = new Spool(directory, BackupSecrets.NONE, Long.MAX_VALUE, 0);
        spool.add(0, new Entry(1, 2, 1, LOG_TIME, later, 1, List.of(new Change.Time())));
        spool.flush();
        BackupFile increment =
                spool.upload(spool.names().iterator().next(), archive).orElseThrow();
        var label = new Archive.Label(new UUID(7, 7), 0, AccessRules.NONE, RedisConfig.NONE);
        archive.claim(label);
        new CatalogWriter(archive, label)
                .add(new CatalogPage(List.of(copy, increment), List.of(restorePointAt(1), restorePointAt(2))), label);
        return new Catalog(archive, Catalog.Check.CHECKSUMS);
    }

    private static void assertReplayedAt(Catalog catalog, long index, long wallMillis) {
        try (Replay replay = Replay.ofAll(catalog, restorePointAt(index), KeyPrefix.ALL)) {
            Record record = replay.records().next().record();
            assertThat(record.modifiedMillis()).isEqualTo(wallMillis);
            assertThat(record.expiresMillis()).isEqualTo(wallMillis + TTL);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {-3_600_000, 3_600_000})
    void aKeyIsReadWithWallClockTimes(long offsetMillis, @TempDir Path directory) {
        Catalog catalog = backUp(directory, new ClockOffset(offsetMillis), new ClockOffset(2 * offsetMillis));

        assertReplayedAt(catalog, 1, LOG_TIME - offsetMillis);
        assertReplayedAt(catalog, 2, LOG_TIME - 2 * offsetMillis);
        assertThat(KeyVersions.of(catalog, new Partitioning(1), KEY, 10))
                .extracting(KeyVersions.Version::millis)
                .containsExactly(LOG_TIME - offsetMillis);
    }
}
