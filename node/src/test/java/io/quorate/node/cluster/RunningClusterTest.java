package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.http.ConnectionSecurity;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Settings;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.Http;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole cluster embedded in this process. */
class RunningClusterTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path root;

    private final CopyOnWriteArrayList<String> changes = new CopyOnWriteArrayList<>();

    @Test
    void aClusterRetainsItsDataAcrossNodeAndClusterRestarts() throws Exception {
        int port = freePort();
        ClusterDirectory directory = new ClusterDirectory(root);
        RunningCluster cluster = start(directory, Optional.of(port), Map.of("PARTITIONS", "8"));
        try (AdminClient client =
                new AdminClient(cluster.plan().controllerAddresses(), LIMIT, ConnectionSecurity.DEFAULT)) {
            assertThat(cluster.awaitReady(LIMIT)).isEmpty();
            put(client, "kept");
            assertThat(get(client)).isEqualTo("kept");

            ClusterControl control = new ClusterControl(directory);
            assertThat(control.stop("w3")).isEqualTo("w3 is stopped");
            assertThat(control.stop("w3")).isEqualTo("w3 is not running");
            assertThat(control.start("w3")).isEqualTo("w3 is running");
            assertThat(changes).containsExactly("w3 was stopped", "w3 was started");
            assertThatThrownBy(() -> control.kill("w1"))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContaining("--processes");
            assertThatThrownBy(() -> control.stop("w4")).hasMessageContaining("c1, w1, w2, w3");
            assertThatThrownBy(() -> start(directory, Optional.empty(), Map.of()))
                    .hasMessageContaining("already");

            Thread.ofPlatform().start(() -> {
                if (cluster.awaitShutdown(LIMIT)) {
                    cluster.stopAll();
                }
            });
            assertThat(control.down()).isEqualTo("the cluster is stopped");
        } finally {
            cluster.stopAll();
        }

        RunningCluster again = start(directory, Optional.empty(), Map.of());
        try (AdminClient client =
                new AdminClient(again.plan().controllerAddresses(), LIMIT, ConnectionSecurity.DEFAULT)) {
            assertThat(again.plan().partitions()).isEqualTo(8);
            assertThat(again.awaitReady(LIMIT)).isEmpty();
            assertThat(get(client)).isEqualTo("kept");
        } finally {
            again.stopAll();
        }
    }

    private RunningCluster start(ClusterDirectory directory, Optional<Integer> port, Map<String, String> environment)
            throws Exception {
        Settings settings = Settings.of(Role.CLUSTER, Map.of(), environment, PropertiesFile.NONE);
        ClusterRequest request = new ClusterRequest(Optional.empty(), Optional.of(3), port, settings, false);
        RunningCluster.Events events = new RunningCluster.Events() {
            @Override
            public void nodeExited(String id, String line) {
                changes.add(id + ": " + line);
            }

            @Override
            public void changed(String line) {
                changes.add(line);
            }
        };
        RunningCluster cluster = RunningCluster.prepare(directory, request, false, events);
        cluster.start();
        return cluster;
    }

    private static void put(AdminClient client, String value) throws Exception {
        client.worker(leader(client), new Http.Request("PUT", "/kv/k", Optional.of("{\"value\":\"" + value + "\"}")));
    }

    private static List<String> leader(AdminClient client) throws Exception {
        return List.of(client.json("/map?key=k").path("primary").asString());
    }

    private static String get(AdminClient client) throws Exception {
        return client.worker(leader(client), new Http.Request("GET", "/kv/k", Optional.empty()))
                .json()
                .path("value")
                .asString("");
    }

    /** Returns the first port of a free range. */
    private static int freePort() throws Exception {
        for (int port = 20_000; port < 60_000; port += 137) {
            if (isFree(port, 4) && isFree(port + 1_000, 4)) {
                return port;
            }
        }
        throw new IllegalStateException("no free ports");
    }

    private static boolean isFree(int first, int count) {
        for (int port = first; port < first + count; port++) {
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                assertThat(socket.isBound()).isTrue();
            } catch (java.io.IOException taken) {
                return false;
            }
        }
        return true;
    }
}
