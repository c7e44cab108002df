package io.quorate.node.wiring.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.node.config.StorageKind;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityFileTest {
    private static final String OF_THE_FIRST_RELEASE = """
        format=1
        worker=w1
        disk=00000000-0000-0007-0000-000000000001
        incarnation=4863963
        storage=rocksdb
        checksum=aefbf6c2
        """;

    @TempDir
    private Path directory;

    @Test
    void theFileOfTheFirstReleaseIsRead() throws Exception {
        Path path = Files.writeString(directory.resolve("identity"), OF_THE_FIRST_RELEASE);

        assertThat(new IdentityFile(path).read())
                .contains(new Identity(
                        "w1", new UUID(7, 1), 4_863_963, Optional.empty(), StorageKind.ROCKSDB, 0, 4_863_963, 1));
    }

    @Test
    void aDeniedReadIsNotCorruption() {
        Path path = directory.resolve("identity");

        assertThat(new IdentityFile(path).corrupted(new AccessDeniedException(path.toString())))
                .hasMessageStartingWith("Cannot read")
                .hasMessageNotContaining("Move the data directory");
    }

    @Test
    void onlyARegistrationAdvancesTheConfirmedIncarnation() throws Exception {
        IdentityFile file = new IdentityFile(directory.resolve("identity"));
        Identity registered = new Identity("w1", new UUID(7, 1), 0, Optional.empty(), StorageKind.ROCKSDB)
                .nextIncarnation(17)
                .registered(new UUID(1, 1), 3);
        file.write(registered.nextIncarnation(18).nextIncarnation(19));

        assertThat(file.read().orElseThrow().confirmed()).isEqualTo(registered.incarnation());
    }

    @Test
    void theFormatRisesWithTheFeatureLevelAndNeverFalls() throws Exception {
        Path path = directory.resolve("identity");
        IdentityFile file = new IdentityFile(path);
        UUID cluster = new UUID(1, 1);
        Identity identity = new Identity("w1", new UUID(7, 1), 5, Optional.empty(), StorageKind.ROCKSDB);
        file.write(identity.registered(cluster, FeatureLevel.V0_6));
        assertThat(path).content().startsWith("format=5\n");

        file.write(file.read().orElseThrow().registered(cluster, FeatureLevel.V0_7));
        file.write(
                file.read().orElseThrow().registered(cluster, FeatureLevel.V0_6).stoppedCleanly());
        assertThat(path).content().startsWith("format=6\n");
    }

    @Test
    void theLastGracefulShutdownSurvivesLaterIncarnations() throws Exception {
        IdentityFile file = new IdentityFile(directory.resolve("identity"));
        Identity stopped = new Identity("w1", new UUID(7, 1), 0, Optional.empty(), StorageKind.ROCKSDB)
                .nextIncarnation(17)
                .stoppedCleanly();
        file.write(stopped);
        Identity afterCrash = file.read().orElseThrow().nextIncarnation(18).nextIncarnation(19);

        assertThat(stopped.stopped()).isEqualTo(stopped.incarnation());
        assertThat(afterCrash.stopped()).isEqualTo(stopped.incarnation());
    }
}
