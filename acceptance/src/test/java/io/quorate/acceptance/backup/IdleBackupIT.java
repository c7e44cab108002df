package io.quorate.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.storage.backup.Archive;
import io.quorate.storage.backup.BackupException;
import io.quorate.storage.backup.BackupSecrets;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.RestorePoints;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An idle cluster stops writing its catalog every second, without reporting that as lag. */
@Tag("extended")
class IdleBackupIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration DEFERRED = Duration.ofSeconds(6);

    /** Less than what remains until the next batch of restore points. */
    private static final Duration FLUSH_LIMIT = Duration.ofSeconds(10);

    private static final String TARGET = "s3://" + Bucket.NAME + "/idle";

    @Test
    void deferred_restore_points_are_no_lag_and_a_status_request_writes_them() throws Exception {
        Bucket bucket = new Bucket();
        bucket.server.start();
        Path s3 = Files.writeString(Quorate.freshDirectory("idle-backup").resolve("s3"), bucket.profile(Bucket.SECRET));
        Archive archive = Archive.at(TARGET, new BackupSecrets(Optional.empty(), Optional.of(s3)));
        try (ClusterUnderTest cluster =
                ClusterUnderTest.inOneProcess("idle", "--workers=3", "--partitions=4", "--backup-s3-file=" + s3)) {
            await("the backup starts")
                    .atMost(LIMIT)
                    .until(() -> cluster.post("c1", "/admin/backup", "{\"target\":\"" + TARGET + "\"}")
                                    .status()
                            == 200);

            await("restore points are deferred, and the lag does not count them")
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(500))
                    // Thrown until the first full backup is complete.
                    .ignoreExceptionsInstanceOf(BackupException.class)
                    .until(() -> newest(archive).plus(DEFERRED).isBefore(Instant.now())
                            && lagSeconds(cluster) < DEFERRED.toSeconds() / 2.0);
            Instant deferred = newest(archive).plusSeconds(1);

            await("the flush")
                    .atMost(FLUSH_LIMIT)
                    .until(() -> Instant.parse(cluster.get("c1", "/admin/backup")
                                    .json()
                                    .at("/backup/newest")
                                    .asString())
                            .isAfter(deferred));
            assertThat(newest(archive)).isAfter(deferred);
        } finally {
            bucket.server.stop();
        }
    }

    private static Instant newest(Archive archive) {
        return new RestorePoints(new Catalog(archive, Catalog.Check.NONE))
                .at(Optional.empty(), OptionalInt.empty())
                .time();
    }

    private static double lagSeconds(ClusterUnderTest cluster) {
        return cluster.get("c1", "/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("quorate_backup_lag_seconds"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
