package io.quorate.cli.command.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.http.CaCertificates;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.http.controller.AdminApi;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.ClusterRequest;
import io.quorate.node.cluster.RunningCluster;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Settings;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.fault.InjectedFaults;
import io.quorate.storage.backup.Archive;
import io.quorate.storage.backup.BackupSecrets;
import io.quorate.storage.backup.Catalog;
import io.quorate.storage.backup.RestorePoints;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.Http;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RestoreDrillTest implements RunningCluster.Events {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int PORT = 19_400;

    @TempDir
    Path root;

    @Test
    void theRestoredClusterRejectsOtherClients() throws Exception {
        String target = backupUnderAFastClock();
        Catalog catalog = new Catalog(Archive.at(target, BackupSecrets.NONE), Catalog.Check.CHECKSUMS);
        RestorePoints.Restorable newest = new RestorePoints(catalog).at(Optional.empty(), OptionalInt.empty());

        try (RestoreDrill drill = new RestoreDrill(target, BackupSecrets.NONE, newest)) {
            String controller = drill.plan().controllerAddresses().getFirst();
            String worker = drill.plan().http("w1");
            assertThat(status(ConnectionSecurity.DEFAULT, worker.replace("https:", "http:"), "/kv/k"))
                    .isEqualTo(400);
            ConnectionSecurity anonymous = ConnectionSecurity.of(
                    Optional.of(CaCertificates.trusted(drill.securityFiles().caCertificate())),
                    Optional.empty(),
                    List.of());
            assertThat(status(anonymous, worker, "/kv/k")).isEqualTo(401);
            assertThat(status(anonymous, controller, "/ui/api/kv/k")).isEqualTo(401);
            assertThat(drill.compare(catalog)).isEqualTo(1);

            try (AdminClient client = drill.administrator()) {
                client.post(
                        "/admin/tokens",
                        new AdminApi.CreateToken("admin", Optional.empty()),
                        AdminApi.CreatedToken.class);
                assertThatThrownBy(() -> RestoreDrill.requireExclusive(client))
                        .isInstanceOf(CommandFailedException.class)
                        .hasMessageContaining("Another process changed");
            }
        }
    }

    private static int status(ConnectionSecurity trust, String address, String target) {
        try (Http http = new Http(trust)) {
            return ((Http.Reply.Response) http.get(address, target, LIMIT)).status();
        }
    }

    /** The restore test compares expiry times, which must not depend on the clock of the source cluster. */
    private String backupUnderAFastClock() throws Exception {
        InjectedFaults.advanceClocks(Duration.ofHours(1).toMillis());
        try {
            return backupOfOneKey();
        } finally {
            InjectedFaults.advanceClocks(0);
        }
    }

    private String backupOfOneKey() throws Exception {
        Map<String, String> variables =
                Map.of("PARTITIONS", "1", "REPLICAS", "1", "WRITE_QUORUM", "1", "REDIS_PORT", "off");
        Settings settings = Settings.of(Role.CLUSTER, Map.of(), variables, PropertiesFile.NONE);
        RunningCluster cluster = RunningCluster.prepare(
                new ClusterDirectory(root.resolve("source")),
                new ClusterRequest(Optional.of(1), Optional.of(1), Optional.of(PORT), settings, false),
                false,
                this);
        cluster.start();
        try (AdminClient client =
                new AdminClient(cluster.plan().controllerAddresses(), LIMIT, ConnectionSecurity.DEFAULT)) {
            assertThat(cluster.awaitReady(LIMIT)).isEmpty();
            client.worker(
                    List.of(cluster.plan().http("w1")),
                    new Http.Request("PUT", "/kv/k?ttl=10h", Optional.of("{\"value\":\"v\"}")));
            String target = root.resolve("backup").toString();
            new BackupOperations(client, _ -> {})
                    .start(new AdminApi.StartBackup(target, Optional.empty(), Optional.empty()));
            return target;
        } finally {
            cluster.stopAll();
        }
    }

    @Override
    public void nodeExited(String id, String line) {}

    @Override
    public void changed(String line) {}
}
