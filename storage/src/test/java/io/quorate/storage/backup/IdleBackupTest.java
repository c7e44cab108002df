package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.backup.RestorePoint;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An idle cluster makes few requests to the target, without losing restore points. */
class IdleBackupTest {
    private final BackedUpCluster cluster;

    IdleBackupTest(@TempDir Path directory) {
        cluster = new BackedUpCluster(directory, 1, Long.MAX_VALUE).run(5);
    }

    private RestorePoints restorePoints() {
        return new RestorePoints(new Catalog(cluster.archive, Catalog.Check.CHECKSUMS));
    }

    private RestorePoint at(long wallMillis) {
        return restorePoints()
                .at(Optional.of(Instant.ofEpochMilli(wallMillis)), OptionalInt.empty())
                .point();
    }

    private long ageSeconds(Optional<RestorePoint> point) {
        return (cluster.wallMillis - point.orElseThrow().startedMillis()) / 1_000;
    }

    @Test
    void anIdleHourCostsAboutTwoCatalogWritesAMinute() {
        cluster.idle(3_600);

        // The test's plan takes a full backup every 100 s, each of which is catalogued immediately.
        long copyRounds = 3_600 / BackedUpCluster.EVERY_SECONDS;
        assertThat(cluster.storage.puts - cluster.copies).isBetween(120, (int) (150 + copyRounds));
        assertThat(cluster.storage.list(Archive.CATALOG)).hasSizeLessThan(5);
        assertThat(restorePoints().spans()).singleElement().matches(span -> span.pointCount() > 3_570);
    }

    @Test
    void aChangeWritesEveryDeferredRestorePoint() {
        long beforeMillis = cluster.idle(55).wallMillis + 1;
        RestorePoint idle = cluster.rounds.newest().orElseThrow();

        cluster.run(2);

        assertThat(at(beforeMillis).endedMillis()).isEqualTo(beforeMillis);
        assertThat(at(beforeMillis + 999).positions()).isEqualTo(idle.positions());
        assertThat(at(beforeMillis + 1_000).positions()).isNotEqualTo(idle.positions());
    }

    @Test
    void theFirstSecondsAfterAChangeAreNotDeferred() {
        assertThat(ageSeconds(cluster.idle(9).rounds.newest())).isZero();
    }

    @Test
    void aDeferredRestorePointIsUnavailableUntilAFlush() {
        long deferredMillis = cluster.idle(55).wallMillis;
        assertThatThrownBy(() -> at(deferredMillis)).hasMessageContaining("an idle cluster");

        assertThat(cluster.rounds.flush()).isTrue();
        assertThat(cluster.rounds.current()).isEqualTo(cluster.rounds.newest());
        cluster.idle(1);

        assertThat(at(deferredMillis).endedMillis()).isGreaterThan(deferredMillis - 1_000);
        assertThat(ageSeconds(cluster.idle(3).rounds.newest())).isEqualTo(3);
        assertThat(ageSeconds(cluster.rounds.current())).isZero();
    }

    @Test
    void deferredRestorePointsCountAsLagOnlyIfTheTargetFails() {
        assertThat(ageSeconds(cluster.idle(55).rounds.newest())).isEqualTo(25);
        assertThat(ageSeconds(cluster.rounds.current())).isZero();

        cluster.storage.away = true;

        assertThat(ageSeconds(cluster.idle(10).rounds.current())).isEqualTo(35);
    }

    @Test
    void restorePointsLostInAFailoverLeaveNoGapIfNothingChanged() {
        long lostMillis = cluster.idle(55).wallMillis;
        RestorePoint idle = cluster.rounds.newest().orElseThrow();

        cluster.failover();
        cluster.idle(3);

        assertThat(restorePoints().spans()).hasSize(1);
        assertThat(at(lostMillis)).isEqualTo(idle);
    }

    @Test
    void restorePointsLostInAFailoverLeaveAGapIfSomethingChanged() {
        long lostMillis = cluster.idle(55).wallMillis;

        cluster.failover();
        cluster.run(3);

        assertThatThrownBy(() -> at(lostMillis)).hasMessageContaining("in a gap");
    }
}
