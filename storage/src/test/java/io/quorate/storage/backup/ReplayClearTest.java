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
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.storage.ChunkedSnapshotSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores and key histories across clears of key ranges. */
class ReplayClearTest {
    private static final KeyRanges B = new KeyRanges(List.of(Bytes.utf8("b"), Bytes.utf8("c")));

    /** The entries from index 2 on. The full backup at entry 1 has a1, b1 and c1. */
    private static final List<Change> LATER = List.of(
            put("a2", 2),
            put("b2", 3),
            new Change.Clear(B),
            put("b1", 5),
            new Change.Clear(B.complement()),
            put("c1", 7));

    private Catalog catalog;

    private static Change.Put put(String key, long index) {
        return new Change.Put(Bytes.utf8(key), Record.of(Value.json("1"), new Revision(1, index), 0, Record.NEVER));
    }

    private static RestorePoint pointAt(long index) {
        return new RestorePoint(index, index, List.of(new LogPosition(1, index)), Partitioner.SHA256, Optional.empty());
    }

    @BeforeEach
    void backUp(@TempDir Path directory) {
        Archive archive =
                new Archive("target", new BackedUpCluster.MemoryStorage(), new BackupFormatV1(Optional.empty()));
        var records = Stream.of("a1", "b1", "c1")
                .map(key -> new KeyRecordsV1.KeyRecord(
                        Space.KEYS, Bytes.utf8(key), put(key, 1).record()));
        BackupFile copy = archive.writeFullBackup(
                0, new LogPosition(1, 1), 0, new ChunkedSnapshotSource(records.iterator(), 0, () -> {}), _ -> {});
        Spool spool = new Spool(directory, BackupSecrets.NONE, Long.MAX_VALUE, 0);
        for (int i = 0; i < LATER.size(); i++) {
            spool.add(0, new Entry(1, i + 2, 1, 0, 1, List.of(LATER.get(i))));
        }
        spool.flush();
        BackupFile increment =
                spool.upload(spool.names().iterator().next(), archive).orElseThrow();
        var label = new Archive.Label(new UUID(7, 7), 0, AccessRules.NONE, RedisConfig.NONE);
        archive.claim(label);
        new CatalogWriter(archive, label).add(new CatalogPage(List.of(copy, increment), List.of(pointAt(7))), label);
        catalog = new Catalog(archive, Catalog.Check.CHECKSUMS);
    }

    private List<String> keysAt(long index, String prefix) {
        List<String> keys = new ArrayList<>();
        try (Replay replay = Replay.ofAll(catalog, pointAt(index), KeyPrefix.decode(Bytes.utf8(prefix)))) {
            replay.records().forEachRemaining(each -> keys.add(each.key().toString()));
        }
        return keys;
    }

    private List<String> history(String key) {
        return KeyVersions.of(catalog, new Partitioning(1), Bytes.utf8(key), 10).stream()
                .map(version -> version.event() + "@" + version.revision().index())
                .toList();
    }

    @Test
    void aRestoreLacksOnlyTheKeysThatWereClearedBeforeItsPoint() {
        assertThat(keysAt(3, "")).containsExactly("a1", "a2", "b1", "b2", "c1");
        assertThat(keysAt(4, "")).containsExactly("a1", "a2", "c1");
        assertThat(keysAt(5, "")).containsExactly("a1", "a2", "b1", "c1");
        assertThat(keysAt(7, "")).containsExactly("b1", "c1");
        assertThat(keysAt(4, "a")).containsExactly("a1", "a2");
        assertThat(keysAt(6, "b")).containsExactly("b1");
    }

    @Test
    void aHistoryShowsOnlyTheClearsThatCoverItsKey() {
        assertThat(history("b1")).containsExactly("PUT@1", "DELETED@4", "PUT@5");
        assertThat(history("c1")).containsExactly("PUT@1", "DELETED@6", "PUT@7");
    }
}
