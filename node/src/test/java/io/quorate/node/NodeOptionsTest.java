package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.cluster.LoopId;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.wiring.controller.ControllerOptions;
import io.quorate.node.wiring.worker.StorageKind;
import io.quorate.node.wiring.worker.WorkerOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeOptionsTest {

    @Test
    void thePrototypesVariablesStartAWorker() throws Exception {
        WorkerOptions options = worker(Map.of(
                "CONTROLLER", "http://localhost:8000",
                "ADDRESS", "http://localhost:8002",
                "ID", "w2",
                "WRITE_QUORUM", "1"));

        assertThat(options.id()).contains(LoopId.of("w2"));
        assertThat(options.controllers()).containsExactly("http://localhost:8000");
        assertThat(options.host()).isEqualTo("127.0.0.1");
        assertThat(options.httpPort()).isEqualTo(8002);
        assertThat(options.peerPort()).isEqualTo(9002);
        assertThat(options.advertisedHttp()).contains("http://localhost:8002");
        assertThat(options.settings().givenNumber(Setting.WRITE_QUORUM)).contains(1);
        assertThat(options.directory().root()).isEqualTo(Path.of("quorate-data", "w2"));
        assertThat(options.storage()).isEqualTo(StorageKind.ROCKSDB);
        assertThat(options.settings().millis(Setting.REQUEST_TIMEOUT)).isEqualTo(2_000);
    }

    @Test
    void flushIsDisabledByDefault() throws Exception {
        assertThat(worker(Map.of()).settings().isTrue(Setting.ALLOW_FLUSH)).isFalse();
        assertThat(worker(Map.of("STRICT_MULTIKEY", "yes")).settings().isTrue(Setting.ALLOW_FLUSH))
                .isFalse();
        assertThat(worker(Map.of("ALLOW_FLUSH", "yes")).settings().isTrue(Setting.ALLOW_FLUSH))
                .isTrue();
    }

    @Test
    void anExplicitPortOverridesTheAddress() throws Exception {
        WorkerOptions options = worker(Map.of("ADDRESS", "http://gateway:80", "PORT", "8005"));

        assertThat(options.httpPort()).isEqualTo(8005);
        assertThat(options.advertisedHttp()).contains("http://gateway:80");
        assertThat(options.allowedHosts()).contains("gateway");
    }

    @Test
    void theBoundHostNameIsAllowed() throws Exception {
        assertThat(controller(Map.of("HOST", "db1")).allowedHosts()).contains("db1");
        assertThat(worker(Map.of("HOST", "db1")).allowedHosts()).contains("db1");
    }

    @Test
    void aWildcardBindAdvertisesTheHostOfTheAddress() throws Exception {
        WorkerOptions options = worker(Map.of("HOST", "0.0.0.0", "ADDRESS", "http://worker1:8001", "ID", "w1"));

        assertThat(options.advertisedPeer()).contains("worker1:9001");
    }

    @Test
    void theImageStoresDataInItsVolume() throws Exception {
        Settings settings = Settings.of(Role.WORKER, Map.of(), Map.of("ID", "w1"), PropertiesFile.NONE);

        assertThat(new NodeOptions(settings, true).worker().directory().root()).isEqualTo(Path.of("/app/data"));
    }

    @ParameterizedTest
    @CsvSource({"'http://localhost:8001,http://localhost:8002', 2", "4, 4", "'', 0"})
    void workersSetsTheExpectedWorkerCount(String workers, int expected) throws Exception {
        assertThat(controller(Map.of("WORKERS", workers)).expectedWorkers()).isEqualTo(expected);
    }

    @Test
    void aSingleControllerNeedsNoSettings() throws Exception {
        ControllerOptions options = controller(Map.of());

        assertThat(options.id()).isEqualTo("c1");
        assertThat(options.httpPort()).isEqualTo(8000);
        assertThat(options.group())
                .containsExactly(new ControllerOptions.Peer("c1", "http://127.0.0.1:8000", "127.0.0.1", 9000));
        assertThat(options.settings().givenNumber(Setting.WRITE_QUORUM)).isEmpty();
        assertThat(options.settings().millis(Setting.HEARTBEAT_TIMEOUT)).isEqualTo(6_000);
    }

    @Test
    void aGroupMemberTakesItsPortsFromTheGroup() throws Exception {
        ControllerOptions options =
                controller(Map.of("ID", "c2", "CONTROLLERS", "c1@ctl1:8000:9000,c2@ctl2:8100:9100,c3@ctl3:8200:9200"));

        assertThat(options.httpPort()).isEqualTo(8100);
        assertThat(options.group())
                .extracting(ControllerOptions.Peer::http)
                .containsExactly("http://ctl1:8000", "http://ctl2:8100", "http://ctl3:8200");
        assertThat(options.allowedHosts()).contains("ctl1", "ctl2", "ctl3");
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

        assertThat(worker(Map.of("PORT", port, "REDIS_PORT", redis)).redisPort())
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
    void everyLoopAdvertisesTheRedisAddressesOfItsProcess(String settings, String addresses) throws Exception {
        assertThat(twoLoops("SENTINEL_PORT=2 CLUSTER_PORT=3 " + settings))
                .map(loop -> String.join(" ", loop.advertisedRedis().addresses().toList()))
                .containsExactly(addresses, addresses);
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
        assertThat(worker(Map.of("SENTINEL_MASTERS", "mymaster, jobs=2")).sentinelMasters())
                .containsExactly(Map.entry("mymaster", 0), Map.entry("jobs", 2));
    }

    private static List<WorkerOptions> twoLoops(String settings) throws Exception {
        Map<String, String> environment = Stream.of(("ID=w1 LOOPS=2 " + settings).split(" "))
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        return new NodeOptions(Settings.of(Role.WORKER, Map.of(), environment, PropertiesFile.NONE), false).loops();
    }

    private static WorkerOptions worker(Map<String, String> environment) throws Exception {
        return new NodeOptions(Settings.of(Role.WORKER, Map.of(), environment, PropertiesFile.NONE), false).worker();
    }

    private static ControllerOptions controller(Map<String, String> environment) throws Exception {
        return new NodeOptions(Settings.of(Role.CONTROLLER, Map.of(), environment, PropertiesFile.NONE), false)
                .controller();
    }
}
