package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.access.AccessRules;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.log.Space;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.storage.ChunkedSnapshotSource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Under any fault, every restore point of a backup is exact, and the backup recovers automatically. */
class BackupFaultsTest {
    private final Path directory;
    private BackedUpCluster cluster;

    BackupFaultsTest(@TempDir Path directory) {
        this.directory = directory;
        this.cluster = new BackedUpCluster(directory, 1, Long.MAX_VALUE);
    }

    private Catalog verified() {
        return new Catalog(cluster.archive, Catalog.Check.CHECKSUMS);
    }

    private List<RestorePoints.Span> spans() {
        return new RestorePoints(verified()).spans();
    }

    private RestorePoints.Restorable at(Instant time) {
        return new RestorePoints(verified()).at(Optional.of(time), OptionalInt.empty());
    }

    private void assertRestores(Catalog catalog, RestorePoint point) {
        List<KeyedRecord> restored = catalog.retryingWithoutLostFiles(() -> {
            List<KeyedRecord> records = new ArrayList<>();
            try (Replay replay = Replay.ofAll(catalog, point, KeyPrefix.ALL)) {
                replay.records().forEachRemaining(records::add);
            }
            return records;
        });
        assertThat(restored).isEqualTo(cluster.states.get(point.positions()));
    }

    private void assertExactAndUpToDate() {
        Catalog catalog = verified();
        List<RestorePoint> points = catalog.pages()
                .flatMap(page -> page.content().restorePoints().stream())
                .filter(catalog.coverage()::reaches)
                .toList();
        IntStream.range(0, 12).forEach(i -> assertRestores(catalog, points.get(i * (points.size() - 1) / 11)));
        assertThat(points.getLast().endedMillis()).isGreaterThan(cluster.wallMillis - 2_000);
        assertThat(cluster.rounds.newest()).contains(points.getLast());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void restorePointsStayExactUnderRandomFaults(long seed) {
        cluster = new BackedUpCluster(directory, seed, 8_000);
        Random random = new Random(seed + Long.getLong("quorate.seed", 0));
        for (int step = 0; step < 30; step++) {
            cluster.storage.away = random.nextInt(4) == 0;
            cluster.storage.losesAnswers = random.nextInt(6) == 0;
            IntStream.range(0, random.nextInt(2)).forEach(_ -> cluster.write());
            List.<Runnable>of(cluster::failover, cluster::restartWorker, () -> {})
                    .get(random.nextInt(3))
                    .run();
            cluster.run(random.nextInt(25));
        }
        cluster.storage.away = false;
        cluster.storage.losesAnswers = false;
        cluster.run(20);
        assertExactAndUpToDate();
        assertThat(verified().lost()).isEmpty();
    }

    @Test
    void failoverCausesNeitherAGapNorAFullBackup() {
        cluster.run(20).restartWorker();
        cluster.run(20).failover();
        cluster.run(20);
        assertThat(spans()).hasSize(1);
        assertThat(cluster.copies).isEqualTo(BackedUpCluster.PARTITIONS);
        assertExactAndUpToDate();
    }

    @Test
    @Tag("background")
    void anHourLongTargetOutageLosesNoRestorePoint() {
        cluster.run(10).storage.away = true;
        assertThat(cluster.run(3_600).rounds.problems(cluster.map()))
                .containsExactly("worker w1: the target is unreachable");
        cluster.storage.away = false;
        cluster.run(15);
        assertThat(spans()).singleElement().matches(span -> span.pointCount() > 3_600);
        assertThat(cluster.spool.names()).hasSizeLessThan(4);
        assertExactAndUpToDate();
    }

    @Test
    void aFullSpoolLeavesAGapAndTriggersAFullBackup() {
        cluster = new BackedUpCluster(directory, 1, 3_000);
        cluster.run(10).storage.away = true;
        assertThat(cluster.run(40).spool.bytes()).isLessThanOrEqualTo(3_000);
        cluster.storage.away = false;
        cluster.run(20);
        assertThat(spans()).hasSize(2);
        assertThatThrownBy(() -> at(spans().getFirst().last().time().plusSeconds(1)))
                .hasMessageContaining("in a gap")
                .hasMessageContaining(spans().getLast().first().time().toString());
        assertExactAndUpToDate();
    }

    @Test
    void aTimeSelectsTheLastRestorePointCompletedByThen() {
        cluster.run(70);
        Instant first = spans().getFirst().first().time();
        assertThat(at(first.plusMillis(62_999)).time()).isEqualTo(first.plusSeconds(62));
        assertThat(at(first).time()).isEqualTo(first);
        assertThatThrownBy(() -> at(first.minusMillis(1)))
                .hasMessageEndingWith("before the backup's first restore point, " + first);
        assertThatThrownBy(() -> at(first.plusSeconds(70)))
                .hasMessageContaining("after the backup's last restore point");
    }

    @Test
    void anAmbiguousTimeRequiresASpan() {
        cluster.run(40).wallMillis -= 20_000;
        Instant twice = Instant.ofEpochMilli(cluster.wallMillis + 10_000);
        cluster.run(40);
        assertThatThrownBy(() -> at(twice)).hasMessageContaining("--span");
        RestorePoints points = new RestorePoints(verified());
        assertThat(points.at(Optional.of(twice), OptionalInt.of(1))
                        .point()
                        .positions()
                        .getFirst())
                .isLessThan(points.at(Optional.of(twice), OptionalInt.of(2))
                        .point()
                        .positions()
                        .getFirst());
        assertExactAndUpToDate();
    }

    @Test
    void aClockThatJumpedAheadPrunesNothingRecent() {
        Instant now = Instant.ofEpochMilli(cluster.run(150).wallMillis);
        cluster.wallMillis += Duration.ofDays(400).toMillis();
        cluster.run(150);
        assertThat(pruning(Duration.ofDays(7), now).fileCount()).isZero();
    }

    private Pruning pruning(Duration retained, Instant now) {
        Catalog catalog = new Catalog(cluster.archive, Catalog.Check.EXISTS);
        return catalog.retryingWithoutLostFiles(
                () -> new Pruning(catalog, new RestorePoints(catalog).firstRetained(retained, now)));
    }

    private String corruptNewestFullBackup() {
        String name = cluster.storage.list(Archive.FULL_BACKUPS).getLast();
        cluster.storage.files.put(name, cluster.storage.get(name).orElseThrow().slice(0, 20));
        return name;
    }

    @Test
    void anOlderFullBackupReplacesACorruptOneAndIsNotPruned() {
        cluster.run(260);
        String corrupt = corruptNewestFullBackup();
        assertThat(verified().lost()).singleElement().asString().contains(corrupt, "is corrupt");
        pruning(Duration.ofSeconds(1), Instant.MAX).delete();
        assertRestores(
                new Catalog(cluster.archive, Catalog.Check.NONE),
                cluster.rounds.newest().orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"increments, 50", "catalog, 2"})
    void aMissingFileLosesTheRestorePointsUpToTheNextFullBackup(String kind, int which) {
        cluster.run(260).storage.delete(cluster.storage.list(kind).get(which));
        Catalog listed = new Catalog(cluster.archive, Catalog.Check.EXISTS);
        assertThat(listed.lost()).singleElement().asString().contains(kind, "is missing");
        assertThat(new RestorePoints(listed).spans()).hasSize(2);
        assertExactAndUpToDate();
    }

    @Test
    void pruningHonorsTheRetentionPeriodWhileTheBackupRuns() {
        Instant retained = Instant.ofEpochMilli(cluster.run(500).wallMillis).minusSeconds(120);
        String brokenOff = "copies/1000000000000-0123456789abcdef.0";
        String onItsWay = Archive.newName(Archive.INCREMENTS);
        Stream.of(brokenOff, onItsWay, "copies/notes.txt").forEach(name -> cluster.storage.put(name, Bytes.EMPTY));
        pruning(Duration.ofMinutes(2), Instant.MAX).delete();
        assertThat(cluster.storage.files)
                .hasSizeLessThan(300)
                .containsKeys(onItsWay, "copies/notes.txt")
                .doesNotContainKey(brokenOff);
        cluster.failover();
        cluster.run(10);
        assertThat(verified().lost()).isEmpty();
        assertRestores(verified(), at(retained).point());
        assertExactAndUpToDate();
    }

    @Test
    void aTargetBelongsToOneClusterAndItsController() {
        cluster.run(2).archive.checkToken(cluster.label().token());
        assertThatThrownBy(() -> cluster.archive.checkToken(99)).hasMessageContaining("the same directory");
        assertThatThrownBy(() ->
                        cluster.archive.claim(new Archive.Label(new UUID(1, 1), 0, AccessRules.NONE, RedisConfig.NONE)))
                .hasMessageContaining("another cluster");
        assertThat(cluster.archive.label()).isEqualTo(cluster.label());
    }

    @Test
    void aClonedClusterCannotWriteToATargetThatTheOriginalStillUses() {
        cluster.failover();
        List<Long> knownToTheCopy = List.of(cluster.run(2).label().token());
        cluster.archive.checkLastWriter(knownToTheCopy);
        cluster.failover();
        assertThatThrownBy(() -> cluster.run(2).archive.checkLastWriter(knownToTheCopy))
                .hasMessageContaining("copied data directories");
    }

    @Test
    void anAbortedFullBackupLeavesNoFiles() {
        Record large = Record.of(Value.json("x".repeat(1 << 20)), Revision.NONE, 0, Record.NEVER);
        AtomicInteger chunks = new AtomicInteger();
        var pairs = Collections.nCopies(3, new KeyRecordsV1.KeyRecord(Space.KEYS, Bytes.utf8("k"), large));
        assertThatThrownBy(() -> cluster.archive.writeFullBackup(
                        0, LogPosition.START, 0, new ChunkedSnapshotSource(pairs.iterator(), 0, () -> {}), _ -> {
                            if (chunks.incrementAndGet() == 3) {
                                throw new BackupException("full");
                            }
                        }))
                .hasMessage("full");
        assertThat(cluster.storage.list(Archive.FULL_BACKUPS)).isEmpty();
    }

    @Test
    void aKeyHistoryIncludesTheValueAtEveryRestorePoint() {
        Bytes key = Bytes.utf8("k7");
        List<Record> seen = cluster.run(150).states.values().stream()
                .flatMap(List::stream)
                .filter(each -> each.key().equals(key))
                .map(KeyedRecord::record)
                .toList();
        cluster.run(3);
        List<KeyVersions.Version> all =
                KeyVersions.of(verified(), new Partitioning(BackedUpCluster.PARTITIONS), key, 1_000);
        assertThat(all.stream().flatMap(version -> version.record().stream())).containsAll(seen);
        assertThat(all)
                .extracting(KeyVersions.Version::event)
                .containsOnly(KeyVersions.Event.PUT, KeyVersions.Event.DELETED);
        List<KeyVersions.Version> last =
                KeyVersions.of(verified(), new Partitioning(BackedUpCluster.PARTITIONS), key, 2);
        assertThat(last).hasSizeBetween(2, 4).isEqualTo(all.subList(all.size() - last.size(), all.size()));
    }
}
