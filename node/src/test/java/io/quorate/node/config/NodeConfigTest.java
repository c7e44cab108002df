package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.node.wiring.NodeContext;
import io.quorate.node.wiring.controller.ControllerOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeConfigTest {

    @Test
    void thePrototypesVariablesStartAWorker() throws Exception {
        NodeConfig config = worker(Map.of(
                "CONTROLLER", "http://localhost:8000",
                "ADDRESS", "http://localhost:8002",
                "ID", "w2",
                "WRITE_QUORUM", "1"));

        assertThat(config.id()).contains("w2");
        assertThat(config.worker().controllers()).containsExactly("http://localhost:8000");
        assertThat(config.network().host()).isEqualTo("127.0.0.1");
        assertThat(config.network().port()).isEqualTo(8002);
        assertThat(config.network().peerPort()).isEqualTo(9002);
        assertThat(config.network().url()).isEqualTo("http://localhost:8002");
        assertThat(config.worker().writeQuorum()).contains(1);
        assertThat(config.directory()).isEqualTo(Path.of("quorate-data", "w2"));
        assertThat(config.worker().storage()).isEqualTo(StorageKind.ROCKSDB);
        assertThat(config.common().requestTimeoutMillis()).isEqualTo(2_000);
    }

    @Test
    void flushIsLeftToTheClusterByDefault() throws Exception {
        assertThat(worker(Map.of()).worker().redis().allowsFlush()).isEmpty();
        assertThat(worker(Map.of("STRICT_MULTIKEY", "yes")).worker().redis().allowsFlush())
                .isEmpty();
        assertThat(worker(Map.of("ALLOW_FLUSH", "yes")).worker().redis().allowsFlush())
                .contains(true);
    }

    @Test
    void anExplicitPortOverridesTheAddress() throws Exception {
        NodeConfig config = worker(Map.of("ADDRESS", "http://gateway:80", "PORT", "8005"));

        assertThat(config.network().port()).isEqualTo(8005);
        assertThat(config.network().url()).isEqualTo("http://gateway:80");
        assertThat(config.network().allowedHosts()).contains("gateway");
    }

    @Test
    void theBoundHostNameIsAllowed() throws Exception {
        assertThat(controller(Map.of("HOST", "db1")).network().allowedHosts()).contains("db1");
        assertThat(worker(Map.of("HOST", "db1")).network().allowedHosts()).contains("db1");
    }

    @Test
    void aWildcardBindAdvertisesTheHostOfTheAddress() throws Exception {
        NodeConfig config = worker(Map.of("HOST", "0.0.0.0", "ADDRESS", "http://worker1:8001", "ID", "w1"));

        assertThat(config.network().peerAddress()).isEqualTo("worker1:9001");
    }

    @Test
    void theImageStoresDataInItsVolume() throws Exception {
        Settings settings = Settings.of(Role.WORKER, Map.of(), Map.of("ID", "w1"), PropertiesFile.NONE);

        assertThat(NodeConfig.of(settings, true).directory()).isEqualTo(Path.of("/app/data"));
    }

    @ParameterizedTest
    @CsvSource({"'http://localhost:8001,http://localhost:8002', 2", "4, 4", "'', 0"})
    void workersSetsTheExpectedWorkerCount(String workers, int expected) throws Exception {
        assertThat(controller(Map.of("WORKERS", workers)).controller().expectedWorkers())
                .isEqualTo(expected);
    }

    @Test
    void aSingleControllerNeedsNoSettings() throws Exception {
        NodeConfig config = controller(Map.of());

        assertThat(config.network().port()).isEqualTo(8000);
        assertThat(new ControllerOptions(new NodeContext(config, Optional.empty())).self())
                .isEqualTo(new ControllerPeer("c1", "http://127.0.0.1:8000", "127.0.0.1", 9000));
        assertThat(config.controller().writeQuorum()).isEmpty();
        assertThat(config.controller().heartbeatTimeoutMillis()).isEqualTo(6_000);
    }

    @Test
    void aGroupMemberTakesItsPortsFromTheGroup() throws Exception {
        NodeConfig config =
                controller(Map.of("ID", "c2", "CONTROLLERS", "c1@ctl1:8000:9000,c2@ctl2:8100:9100,c3@ctl3:8200:9200"));

        assertThat(config.network().port()).isEqualTo(8100);
        assertThat(config.controller().group())
                .extracting(ControllerPeer::http)
                .containsExactly("http://ctl1:8000", "http://ctl2:8100", "http://ctl3:8200");
        assertThat(config.network().allowedHosts()).contains("ctl1", "ctl2", "ctl3");
    }

    @ParameterizedTest
    @CsvSource({
        "8002, '', 7002",
        "8002, 6379, 6379",
        "8002, off, ''",
        "8002, OFF, ''",
        "1001, '', 1",
        "1000, '', ''",
        "80, '', ''",
    })
    void theRedisPortIsDerivedOrConfigured(String port, String redis, String bound) throws Exception {
        OptionalInt expected = bound.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(bound));

        assertThat(worker(Map.of("PORT", port, "REDIS_PORT", redis))
                        .worker()
                        .redisPorts()
                        .first())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "HOST=::1, [::1]:7001 [::1]:2 [::1]:3",
        "HOST=0.0.0.0 ADDRESS=http://app_w1:8001, app_w1:7001 app_w1:2 app_w1:3",
        "HOST=0.0.0.0 ADVERTISE_PEER=pod:9, pod:7001 pod:2 pod:3",
        "ADVERTISE_REDIS=nat:11 ADVERTISE_CLUSTER=[::2]:13, nat:11 nat:2 [::2]:13",
        "ADVERTISE_REDIS=[::2] ADVERTISE_SENTINEL=10.0.0.1, [::2]:7001 10.0.0.1:2 [::2]:3"
    })
    void theAdvertisedRedisAddressesFollowTheOthers(String settings, String addresses) throws Exception {
        assertThat(twoLoops("SENTINEL_PORT=2 CLUSTER_PORT=3 " + settings)
                        .worker()
                        .redisPorts()
                        .advertised()
                        .addresses())
                .containsExactly(addresses.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "SENTINEL_PORT=7001, SENTINEL_PORT and REDIS_PORT both", "CLUSTER_PORT=9002, CLUSTER_PORT and PEER_PORT both",
                "SENTINEL_PORT=2 CLUSTER_PORT=2, CLUSTER_PORT and SENTINEL_PORT both",
        "SENTINEL_PORT=2 REDIS_PORT=off, REDIS_PORT is off", "'SENTINEL_MASTERS=a,a=2', duplicate name",
                "SENTINEL_MASTERS=a=256, from 0 to 255",
        "ADVERTISE_REDIS=0.0.0.0, clients can connect to", "ADVERTISE_REDIS=6379, clients can connect to",
                "ADVERTISE_REDIS=redis://h:1, clients can connect to"
    })
    void invalidRedisSettingsAreRefused(String settings, String message) {
        assertThatThrownBy(() -> twoLoops(settings)).hasMessageContaining(message);
    }

    @Test
    void aBareMasterNameIsTiedToDatabaseZero() throws Exception {
        assertThat(worker(Map.of("SENTINEL_MASTERS", "mymaster, jobs=2"))
                        .worker()
                        .redisPorts()
                        .masters())
                .containsExactly(Map.entry("mymaster", 0), Map.entry("jobs", 2));
    }

    @Test
    void theFirstPortOfANodeMovesAllOthers() throws Exception {
        assertThat(node(Map.of()).worker().redisPorts().first()).hasValue(6379);
        NodeConfig config = node(Map.of("PORT", "8100"));

        assertThat(config.network().url()).isEqualTo("http://127.0.0.1:8100");
        assertThat(config.workerNetwork().url()).isEqualTo("http://127.0.0.1:8101");
        assertThat(config.workerNetwork().peerPort()).isEqualTo(9101);
        assertThat(config.worker().redisPorts().numbers())
                .isEqualTo(Map.of(Setting.REDIS_PORT, 6479, Setting.SENTINEL_PORT, 26479));
    }

    @Test
    void aNodeBindsAllInterfacesOnlyIfOtherMachinesMustReachIt() throws Exception {
        assertThat(host(Map.of("JOIN", "http://localhost:8100"))).isEqualTo("127.0.0.1");
        assertThat(host(Map.of("ADDRESS", "http://a.example:8000"))).isEqualTo("0.0.0.0");
        assertThat(host(Map.of("ADDRESS", "http://[2001:db8::1]:8000"))).isEqualTo("::");
        assertThat(host(Map.of("ADDRESS", "http://a.example:8000", "HOST", "10.0.0.1")))
                .isEqualTo("10.0.0.1");
    }

    @Test
    void aSmallVolumeLowersTheDefaultLimits() throws Exception {
        Settings defaults = Settings.of(Role.NODE, Map.of());
        Settings given = Settings.of(Role.NODE, Map.of(Setting.DISK_RESERVE, "1GiB"));

        assertThat(WorkerConfig.diskReserveBytes(defaults, 2L << 30)).isEqualTo(256 << 20);
        assertThat(WorkerConfig.logMaxBytes(defaults, 2L << 30)).isEqualTo(512 << 20);
        assertThat(WorkerConfig.diskReserveBytes(defaults, 128 << 20)).isEqualTo(16 << 20);
        assertThat(WorkerConfig.logMaxBytes(defaults, 128 << 20)).isEqualTo(64 << 20);
        assertThat(WorkerConfig.diskReserveBytes(given, 1 << 30)).isEqualTo(1 << 30);
        assertThat(WorkerConfig.logMaxBytes(given, 1 << 30)).isEqualTo(256 << 20);
    }

    @Test
    void joinNeedsAUrl() {
        assertThatThrownBy(() -> node(Map.of("JOIN", "yes"))).hasMessageContaining("must be the URL of a node");
    }

    @Test
    void printingAConfigurationRevealsNoSecret() throws Exception {
        assertThat(node(Map.of("PASSWORD", "hunter2", "SECRET", "swordfish")).toString())
                .doesNotContain("hunter2", "swordfish");
    }

    private static String host(Map<String, String> variables) throws Exception {
        return node(variables).network().host();
    }

    private static NodeConfig twoLoops(String settings) throws Exception {
        Map<String, String> environment = Stream.of(("ID=w1 LOOPS=2 " + settings).split(" "))
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        return worker(environment);
    }

    private static NodeConfig worker(Map<String, String> environment) throws Exception {
        return TestConfigs.of(Role.WORKER, environment);
    }

    private static NodeConfig controller(Map<String, String> environment) throws Exception {
        return TestConfigs.of(Role.CONTROLLER, environment);
    }

    private static NodeConfig node(Map<String, String> environment) throws Exception {
        return TestConfigs.of(Role.NODE, environment);
    }
}
