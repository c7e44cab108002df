package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.ConnectionSecurity;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.http.controller.AdminApi;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Settings;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.AdminClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the admin client against an in-process cluster. */
class AdminClientTest implements RunningCluster.Events {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int PORT = 19_900;
    private static final int ROLES = 16;

    @TempDir
    Path root;

    @Test
    void concurrentChangesToRolesAreAllApplied() throws Exception {
        Map<String, String> variables =
                Map.of("PARTITIONS", "1", "REPLICAS", "1", "WRITE_QUORUM", "1", "REDIS_PORT", "off");
        Settings settings = Settings.of(Role.CLUSTER, Map.of(), variables, PropertiesFile.NONE);
        RunningCluster cluster = RunningCluster.prepare(
                new ClusterDirectory(root),
                new ClusterRequest(Optional.of(1), Optional.of(1), Optional.of(PORT), settings, false),
                false,
                this);
        cluster.start();
        try (AdminClient admin =
                        new AdminClient(cluster.plan().controllerAddresses(), TIMEOUT, ConnectionSecurity.DEFAULT);
                ExecutorService threads = Executors.newFixedThreadPool(ROLES)) {
            assertThat(cluster.awaitReady(TIMEOUT)).isEmpty();
            for (int poll = 0;
                    poll < 900 && admin.health().clusterLevel().orElseThrow() < FeatureLevel.CURRENT;
                    poll++) {
                Pause.millis(100);
            }
            AdminApi.RoleUpdate update = new AdminApi.RoleUpdate(List.of("monitor"));
            List<Callable<AdminApi.Access>> changes = new ArrayList<>();
            IntStream.range(0, ROLES).forEach(i -> changes.add(() -> admin.put("/admin/roles", "r" + i, update)));

            for (Future<AdminApi.Access> response : threads.invokeAll(changes)) {
                response.get();
            }

            assertThat(admin.access().roles().keySet())
                    .filteredOn(name -> name.matches("r\\d+"))
                    .hasSize(ROLES);
        } finally {
            cluster.stopAll();
        }
    }

    @Override
    public void nodeExited(String id, String line) {}

    @Override
    public void changed(String line) {}
}
