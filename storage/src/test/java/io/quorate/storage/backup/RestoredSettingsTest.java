package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.cluster.SizeLimit.Policy;
import io.quorate.core.key.Database;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredSettingsTest {
    private static final RedisConfig PROFILE = RedisConfig.NONE.withProfile(true);
    private static final RedisConfig INTENDED =
            PROFILE.with(new SizeLimit(new Database(1), 1 << 30, Policy.ALLKEYS_LRU));
    private static final SizeLimit MISTAKE = new SizeLimit(new Database(1), 1 << 20, Policy.ALLKEYS_LRU);

    private final BackedUpCluster cluster;

    RestoredSettingsTest(@TempDir Path directory) {
        cluster = new BackedUpCluster(directory, 1, Long.MAX_VALUE);
    }

    /** Runs for a while with these settings, and returns the last restore point. */
    private RestorePoint.Location runWith(RedisConfig config, boolean inRestorePoints) {
        cluster.labelled = config;
        cluster.redis = Optional.of(config).filter(_ -> inRestorePoints);
        cluster.run(10);
        return latest().location();
    }

    private RestorePoints.Restorable latest() {
        return new RestorePoints(new Catalog(cluster.archive, Catalog.Check.NONE))
                .at(Optional.empty(), OptionalInt.empty());
    }

    private RedisConfig restored(RestorePoint.Location location, RedisConfig own) {
        return RestoredSettings.of(cluster.archive, location, own);
    }

    @Test
    void theyAreThoseOfTheRestorePoint() {
        RestorePoint.Location none = runWith(RedisConfig.NONE, true);
        RestorePoint.Location intended = runWith(INTENDED, true);
        RedisConfig last = PROFILE.with(MISTAKE).with(Optional.of(3), Optional.of(false), Optional.of(false));
        RestorePoint.Location mistaken = runWith(last, true);

        assertThat(restored(none, last)).isEqualTo(RedisConfig.NONE);
        assertThat(restored(intended, last)).isEqualTo(INTENDED);
        assertThat(restored(mistaken, RedisConfig.NONE)).isEqualTo(last);
    }

    @Test
    void aClusterKeepsItsMappingButNotItsLimitsIfTheBackupNeverHadSettings() {
        assertThat(restored(runWith(RedisConfig.NONE, true), PROFILE.with(MISTAKE)))
                .isEqualTo(PROFILE);
    }

    @Test
    void theDurabilitiesAreAlwaysThoseOfTheRestorePoint() {
        RedisConfig relaxed = PROFILE.withDefaultDurability(Durability.RELAXED);

        assertThat(restored(runWith(RedisConfig.NONE, true), relaxed)).isEqualTo(PROFILE);
        assertThat(restored(runWith(relaxed, true), PROFILE)).isEqualTo(relaxed);
    }

    @Test
    void theLimitsOfALabelApplyOnlyToTheLatestRestorePoint() {
        RestorePoint.Location earlier = runWith(INTENDED, false);
        RestorePoint.Location latest = runWith(PROFILE.with(MISTAKE), false);

        assertThat(restored(earlier, RedisConfig.NONE)).isEqualTo(PROFILE);
        assertThat(restored(latest, RedisConfig.NONE)).isEqualTo(PROFILE.with(MISTAKE));
    }

    @Test
    void anIdleClusterWritesAChangeOfTheSettingsAtOnce() {
        runWith(INTENDED, true);
        cluster.idle(15).redis = Optional.of(PROFILE);
        cluster.idle(1);

        assertThat(latest().point().redis()).contains(PROFILE);
    }

    @Test
    void aPageWithSettingsHasVersionFour() {
        List<LogPosition> positions = List.of(new LogPosition(3, 5));
        var page = new CatalogPage(
                List.of(),
                List.of(
                        new RestorePoint(1, 2, positions, Partitioner.SHA256, Optional.empty()),
                        new RestorePoint(1, 2, positions, Partitioner.SHA256, Optional.of(PROFILE.with(MISTAKE)))));
        String name = "catalog/0-1";
        cluster.archive.writePage(name, page);

        Bytes file = cluster.storage.get(name).orElseThrow();
        assertThat(BackupFormatV1.version(file)).isEqualTo(4);
        assertThat(HexFormat.of()
                        .formatHex(cluster.archive.format.open(name, file).toArray()))
                .isEqualTo("0002020401030500000204010305000101100101010180804001");
        assertThat(cluster.archive.page(name)).isEqualTo(page);
    }
}
