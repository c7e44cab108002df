package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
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
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.transaction.TransactionId;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.core.wire.TransactionCodecV1;
import io.quorate.storage.ChunkedSnapshotSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restores while a transaction is open. Partition 1 has its intent in a full backup of several parts, and 0 is its home. */
class ReplayTransactionsTest {
    private static final TransactionId ID = new TransactionId(0, 1, 1);
    private static final Bytes KEY = Bytes.utf8("key");

    private static Record record(Bytes content, long index) {
        return Record.of(Value.raw(content, ""), new Revision(1, index), 0, Record.NEVER);
    }

    private static Entry decision(long index, long intentIndex) {
        var changes = new Entry(
                1,
                intentIndex,
                1,
                0,
                intentIndex,
                List.of(new Change.Put(KEY, record(Bytes.utf8("new"), intentIndex))));
        Bytes encoded = TransactionCodecV1.encode(new TransactionRecord.Decision(ID, Map.of(1, changes)));
        return new Entry(
                1, index, 1, 0, 1, List.of(new Change.PutSystem(SystemKeys.ofTransaction(0), record(encoded, index))));
    }

    private static BackupFile fullBackup(Archive archive, int partition, Stream<KeyRecordsV1.KeyRecord> records) {
        return archive.writeFullBackup(
                partition,
                new LogPosition(1, 5),
                0,
                new ChunkedSnapshotSource(records.iterator(), 0, () -> {}),
                _ -> {});
    }

    private static Stream<KeyRecordsV1.KeyRecord> padding(Space space, String prefix) {
        return IntStream.range(0, 3)
                .mapToObj(number -> new KeyRecordsV1.KeyRecord(
                        space, Bytes.utf8(prefix + number), record(Bytes.wrap(new byte[1 << 20]), 1)));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource({"5, old, no decision yet", "6, new, the decision names the intent", "7, old, it names an earlier intent"
    })
    void anIntentIsResolvedByItsHomeEvenIfThatIsNotRestored(
            long homeIndex, String expected, String description, @TempDir Path directory) {
        Archive archive =
                new Archive("target", new BackedUpCluster.MemoryStorage(), new BackupFormatV1(Optional.empty()));
        Bytes intent = TransactionCodecV1.encode(new TransactionRecord.Intent(ID, List.of(), List.of(KEY)));
        Stream<KeyRecordsV1.KeyRecord> records = Stream.of(
                        Stream.of(new KeyRecordsV1.KeyRecord(Space.KEYS, KEY, record(Bytes.utf8("old"), 1))),
                        padding(Space.SYSTEM, "A"),
                        Stream.of(new KeyRecordsV1.KeyRecord(
                                Space.SYSTEM, SystemKeys.ofTransaction(0), record(intent, 5))),
                        padding(Space.SYSTEM, "Z"))
                .flatMap(each -> each);
        Spool spool = new Spool(directory, BackupSecrets.NONE, Long.MAX_VALUE, 0);
        spool.add(0, decision(6, 5));
        spool.add(0, decision(7, 4));
        spool.flush();
        List<BackupFile> files = List.of(
                fullBackup(archive, 0, Stream.of()),
                fullBackup(archive, 1, records),
                spool.upload(spool.names().iterator().next(), archive).orElseThrow());
        var point = new RestorePoint(
                0,
                0,
                List.of(new LogPosition(1, homeIndex), new LogPosition(1, 5)),
                Partitioner.SHA256,
                Optional.empty());
        var label = new Archive.Label(new UUID(7, 7), 0, AccessRules.NONE, RedisConfig.NONE);
        archive.claim(label);
        new CatalogWriter(archive, label).add(new CatalogPage(files, List.of(point)), label);

        try (Replay replay = new Replay(
                new Catalog(archive, Catalog.Check.CHECKSUMS), point, List.of(1), KeyPrefix.ALL, directory)) {
            assertThat(replay.snapshot(1))
                    .toIterable()
                    .as(description)
                    .map(each -> each.record().value().bytes().toString())
                    .containsExactly(expected);
        }
    }
}
