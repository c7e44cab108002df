package io.quorate.cli.command.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.Http;
import io.quorate.cli.cluster.ClusterFolder;
import io.quorate.cli.cluster.ClusterRequest;
import io.quorate.cli.cluster.RunningCluster;
import io.quorate.client.http.Authority;
import io.quorate.client.http.Trust;
import io.quorate.server.backup.Archive;
import io.quorate.server.backup.BackupSecrets;
import io.quorate.server.backup.Catalog;
import io.quorate.server.backup.Moments;
import io.quorate.server.config.PropertiesFile;
import io.quorate.server.config.Role;
import io.quorate.server.config.Settings;
import io.quorate.server.fault.Staged;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillTest implements RunningCluster.Events {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int PORT = 19_400;

    @TempDir
    Path root;

    @Test
    void theRestoredClusterServesNobodyButTheDrill() throws Exception {
        String target = backupUnderAFastClock();
        Catalog catalog = new Catalog(Archive.at(target, BackupSecrets.NONE), Catalog.Check.READS_BACK);
        Moments.Moment newest = new Moments(catalog).at(Optional.empty(), OptionalInt.empty());

        try (Drill drill = new Drill(target, BackupSecrets.NONE, newest)) {
            String controller = drill.plan().controllerAddresses().getFirst();
            String worker = drill.plan().http(drill.plan().part("w1").orElseThrow());
            assertThat(status(Trust.PLAIN, worker.replace("https:", "http:"), "/kv/k"))
                    .isEqualTo(400);
            Trust anonymous =
                    Trust.of(Optional.of(Authority.trusted(drill.secrets().authority())), Optional.empty(), List.of());
            assertThat(status(anonymous, worker, "/kv/k")).isEqualTo(401);
            assertThat(status(anonymous, controller, "/ui/api/kv/k")).isEqualTo(401);
            assertThat(drill.compare(catalog)).isEqualTo(1);

            try (ClusterClient client = drill.administrator()) {
                client.post("/admin/tokens", Map.of("user", "admin"));
                assertThatThrownBy(() -> Drill.requireExclusive(client))
                        .isInstanceOf(CommandRefusedException.class)
                        .hasMessageContaining("Another process changed");
            }
        }
    }

    private static int status(Trust trust, String address, String target) {
        try (Http http = new Http(trust)) {
            return ((Http.Reply.Answered) http.get(address, target, LIMIT)).status();
        }
    }

    /** The drill compares expiry times, which must not depend on the clock of the cluster that was backed up. */
    private String backupUnderAFastClock() throws Exception {
        Staged.ahead(Duration.ofHours(1).toMillis());
        try {
            return backupOfOneKey();
        } finally {
            Staged.ahead(0);
        }
    }

    private String backupOfOneKey() throws Exception {
        Map<String, String> variables =
                Map.of("PARTITIONS", "1", "REPLICAS", "1", "WRITE_QUORUM", "1", "REDIS_PORT", "off");
        Settings settings = Settings.of(Role.CLUSTER, Map.of(), variables, PropertiesFile.NONE);
        RunningCluster cluster = RunningCluster.prepare(
                new ClusterFolder(root.resolve("source")),
                new ClusterRequest(Optional.of(1), Optional.of(1), Optional.of(PORT), settings),
                false,
                this);
        cluster.start();
        try (ClusterClient client = new ClusterClient(cluster.plan().controllerAddresses(), LIMIT, Trust.PLAIN)) {
            assertThat(cluster.awaitReady(LIMIT)).isEmpty();
            client.worker(
                    client.workersFor("k"),
                    new Http.Asked("PUT", "/kv/k?ttl=10h", Optional.of(ClusterClient.valueBody("v"))));
            String target = root.resolve("backup").toString();
            new BackupCalls(client, _ -> {}).start(Map.of("target", target));
            return target;
        } finally {
            cluster.stopAll();
        }
    }

    @Override
    public void partEnded(String id, String line) {}

    @Override
    public void changed(String line) {}
}
