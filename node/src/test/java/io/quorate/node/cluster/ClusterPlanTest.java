package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.LockFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The layout of a local cluster, at creation and after restarts. */
class ClusterPlanTest {

    @TempDir
    Path directory;

    @Test
    void portsFollowTheDocumentedLayout() throws Exception {
        ClusterPlan plan = request(3, 2, Map.of()).create();

        assertThat(configs(plan))
                .map(node -> node.id().orElseThrow() + " " + node.role() + " "
                        + node.network().port() + " " + node.network().peerPort())
                .containsExactly(
                        "c1 CONTROLLER 8000 9000",
                        "c2 CONTROLLER 8100 9100",
                        "c3 CONTROLLER 8200 9200",
                        "w1 WORKER 8001 9001",
                        "w2 WORKER 8002 9002");
    }

    @ParameterizedTest
    @CsvSource({"8000, 6380, 26380", "8100, 6480, 26480", "60000, 58380, 38380"})
    void theProfileIsRememberedAndItsPortsMoveWithTheOthers(int port, int redis, int sentinel) throws Exception {
        ClusterPlan created = request(1, 2, Map.of("REDIS_PROFILE", "yes")).create();
        ClusterPlan plan = new ClusterRequest(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(port),
                        request(1, 2, Map.of()).settings(),
                        false)
                .reopen(created, directory);
        assertThat(plan.config("w2", directory).worker().redisPorts().numbers())
                .containsEntry(Setting.REDIS_PORT, redis)
                .containsEntry(Setting.SENTINEL_PORT, sentinel);
    }

    @Test
    void redisPortsAreAThousandLowerUnlessConfigured() throws Exception {
        assertThat(redisPorts(request(1, 2, Map.of()).create())).containsExactly("7001", "7002");
        assertThat(redisPorts(request(1, 2, Map.of("REDIS_PORT", "6379")).create()))
                .containsExactly("6379", "6380");
        assertThat(redisPorts(request(1, 2, Map.of("REDIS_PORT", "off")).create()))
                .containsExactly("off", "off");
        assertThatThrownBy(() -> request(1, 3, Map.of("REDIS_PORT", "65534")).create())
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("REDIS_PORT");
    }

    private List<String> redisPorts(ClusterPlan plan) throws Exception {
        return configs(plan).stream()
                .filter(node -> node.role().hasWorker())
                .map(node -> plan.redis(node)
                        .map(url -> url.replace("redis://127.0.0.1:", ""))
                        .orElse("off"))
                .toList();
    }

    private List<NodeConfig> configs(ClusterPlan plan) throws Exception {
        return new ClusterDirectory(directory).configs(plan, plan.ids());
    }

    @Test
    void everyNodeReceivesItsSettings() throws Exception {
        ClusterPlan plan = request(3, 4, Map.of("STORAGE", "json", "HEARTBEAT_TIMEOUT", "3"))
                .create();

        Map<Setting, String> worker = plan.flags("w2", directory);
        Map<Setting, String> controller = plan.flags("c2", directory);

        assertThat(worker)
                .containsEntry(
                        Setting.CONTROLLER_ADDRESSES,
                        "http://127.0.0.1:8000,http://127.0.0.1:8100,http://127.0.0.1:8200")
                .containsEntry(Setting.STORAGE, "json")
                .doesNotContainKeys(Setting.WRITE_QUORUM, Setting.HEARTBEAT_TIMEOUT);
        assertThat(controller)
                .containsEntry(
                        Setting.CONTROLLERS, "c1@127.0.0.1:8000:9000,c2@127.0.0.1:8100:9100,c3@127.0.0.1:8200:9200")
                .containsEntry(Setting.WRITE_QUORUM, "2")
                .containsEntry(Setting.HEARTBEAT_TIMEOUT, "3")
                .containsEntry(Setting.WORKERS, "4");
    }

    /** The values may have been changed with {@code config set}. */
    @Test
    void anExistingClusterIsNotPassedItsInitialReplicaCount() throws Exception {
        ClusterPlan first = request(1, 4, Map.of("REPLICAS", "2")).create();
        ClusterPlan again = request(1, 4, Map.of()).reopen(first.asCreated(), directory);

        assertThat(again.flags("c1", directory)).doesNotContainKeys(Setting.REPLICAS, Setting.WRITE_QUORUM);
    }

    @Test
    void thePlanFileHasAStableFormat() throws Exception {
        ClusterDirectory cluster = new ClusterDirectory(directory);
        ClusterPlan plan = request(1, 4, Map.of("REQUEST_TIMEOUT", "1.5")).create();

        cluster.save(plan);

        assertThat(cluster.plan()).contains(plan);
        assertThat(Files.readString(directory.resolve("cluster.json"))).isEqualTo("""
                        {
                          "format" : 1,
                          "controllers" : 1,
                          "workers" : 4,
                          "port" : 8000,
                          "partitions" : 64,
                          "replicas" : 3,
                          "writeQuorum" : 2,
                          "storage" : "rocksdb",
                          "created" : false,
                          "settings" : {
                            "REQUEST_TIMEOUT" : "1.5"
                          }
                        }
                        """);
    }

    @ParameterizedTest
    @CsvSource({
        "3, PARTITIONS, 64, --controllers 1",
        "1, PARTITIONS, 128, --partitions 64",
        "1, STORAGE, json, --storage rocksdb"
    })
    void immutableOptionsCannotChange(int controllers, String variable, String value, String named) throws Exception {
        ClusterPlan existing = request(1, 4, Map.of()).create().asCreated();
        ClusterRequest other = new ClusterRequest(
                Optional.of(controllers), Optional.empty(), Optional.empty(), settings(Map.of(variable, value)), false);

        assertThatThrownBy(() -> other.reopen(existing, directory))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("was created with " + named + ", not ");
    }

    @Test
    void changedPortsAreStored() throws Exception {
        ClusterPlan existing = request(3, 4, Map.of()).create().asCreated();
        ClusterRequest moved =
                new ClusterRequest(Optional.empty(), Optional.empty(), Optional.of(9500), settings(Map.of()), false);
        ClusterRequest same =
                new ClusterRequest(Optional.empty(), Optional.empty(), Optional.empty(), settings(Map.of()), false);

        assertThat(same.reopen(moved.reopen(existing, directory), directory).port())
                .isEqualTo(9500);
    }

    @Test
    void aChangedWorkerCountIsStored() throws Exception {
        ClusterPlan existing = request(1, 4, Map.of()).create().asCreated();
        ClusterRequest more =
                new ClusterRequest(Optional.empty(), Optional.of(6), Optional.empty(), settings(Map.of()), false);
        ClusterRequest same =
                new ClusterRequest(Optional.empty(), Optional.empty(), Optional.empty(), settings(Map.of()), false);

        assertThat(same.reopen(more.reopen(existing, directory), directory).workers())
                .isEqualTo(6);
    }

    @Test
    void theDirectoryLockIsExclusive() throws Exception {
        ClusterDirectory cluster = new ClusterDirectory(directory);
        try (LockFile _ = cluster.lock()) {
            assertThatThrownBy(cluster::lock)
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContaining("already");
            assertThatThrownBy(cluster::lock).isInstanceOf(CommandFailedException.class);
        }
        cluster.lock().close();
    }

    @Test
    void sentinelAndClusterPortsAreConsecutiveAndMustNotOverlap() throws Exception {
        ClusterPlan plan = request(1, 3, Map.of("SENTINEL_PORT", "26379", "CLUSTER_PORT", "7101"))
                .create();

        assertThat(plan.flags("w3", directory))
                .containsEntry(Setting.SENTINEL_PORT, "26381")
                .containsEntry(Setting.CLUSTER_PORT, "7103");
        assertThatThrownBy(() -> StartCheck.checkOverlap(
                        configs(request(1, 3, Map.of("CLUSTER_PORT", "7000")).create())))
                .hasMessageContaining("CLUSTER_PORT of w2 would be 7001, which is also the Redis port of w1");
        assertThatThrownBy(request(1, 3, Map.of("SENTINEL_PORT", "65534"))::create)
                .hasMessageContaining("too high");
    }

    @Test
    void thePartitionerAndTheRedisDatabaseAreRetained() throws Exception {
        ClusterPlan created = request(1, 3, Map.of("PARTITIONER", "CRC16", "REDIS_DATABASE", "16"))
                .create();
        ClusterPlan reopened = request(1, 3, Map.of()).reopen(created, directory);

        assertThat(reopened.setting(Setting.REDIS_DATABASE)).isEqualTo("16");
        assertThatThrownBy(() -> request(1, 3, Map.of("PARTITIONER", "sha256")).reopen(reopened, directory))
                .hasMessageContaining("created with --partitioner crc16, not sha256");
    }

    private static ClusterRequest request(int controllers, int workers, Map<String, String> environment)
            throws Exception {
        return new ClusterRequest(
                Optional.of(controllers), Optional.of(workers), Optional.empty(), settings(environment), false);
    }

    private static Settings settings(Map<String, String> environment) throws Exception {
        return Settings.of(Role.CLUSTER, Map.of(), environment, PropertiesFile.NONE);
    }
}
