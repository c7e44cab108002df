package io.quorate.node.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.NodeOptions;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.wiring.worker.WorkerOptions;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServePlanTest {
    private static final NodeIdentity NODE = new NodeIdentity("n", "n.1", false, List.of("http://10.0.0.3:8000"));

    private static ServePlan plan(Map<String, String> variables) throws InvalidSettingsException {
        return ServePlan.of(Settings.of(Role.NODE, Map.of(), variables, PropertiesFile.NONE), Path.of("data"));
    }

    private static WorkerOptions worker(ServePlan plan) throws InvalidSettingsException {
        return new NodeOptions(plan.worker(NODE), false).worker();
    }

    @Test
    void thePortMovesAllOthers() throws Exception {
        assertThat(worker(plan(Map.of())).redisPort()).hasValue(6379);

        ServePlan plan = plan(Map.of("PORT", "8100"));
        WorkerOptions worker = worker(plan);

        assertThat(plan.address()).isEqualTo("http://127.0.0.1:8100");
        assertThat(worker.httpPort()).isEqualTo(8101);
        assertThat(worker.peerPort()).isEqualTo(9101).isEqualTo(plan.workerPeerPort());
        assertThat(worker.redisPort()).hasValue(6479);
        assertThat(worker.sentinelPort()).hasValue(26479);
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
        Settings defaults = plan(Map.of()).settings();

        assertThat(ServePlan.diskLimits(defaults, 2L << 30)).isEmpty();
        assertThat(ServePlan.diskLimits(defaults, 128 << 20))
                .isEqualTo(Map.of(Setting.DISK_RESERVE, "" + (16 << 20), Setting.LOG_MAX_BYTES, "" + (64 << 20)));
        assertThat(ServePlan.diskLimits(plan(Map.of("DISK_RESERVE", "1GiB")).settings(), 1 << 30))
                .containsOnlyKeys(Setting.LOG_MAX_BYTES);
    }

    @Test
    void otherPortsAreTakenOnlyIfTheyAreOfferedAndNeeded() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            ServePlan plan = plan(Map.of("PORT", "" + port));
            List<Integer> others = List.of(port - 1, port - 10, port - 20, port - 30);

            assertThat(plan.onFreePorts()).isEqualTo(plan);
            assertThat(plan.withOtherPorts(others).onFreePorts().port()).isIn(others.subList(1, 4));
        }
    }

    private static String host(Map<String, String> variables) throws InvalidSettingsException {
        return plan(variables).settings().text(Setting.HOST);
    }

    @Test
    void aNodeFindsItselfInTheListAndAsksItsOwnControllerFirst() throws Exception {
        ServePlan plan = plan(Map.of("PORT", "8100", "JOIN", "http://localhost:8000/,http://localhost:8100"));

        assertThat(plan.address()).isEqualTo("http://localhost:8100");
        assertThat(worker(plan).controllers())
                .containsExactly("http://127.0.0.1:8100", "http://10.0.0.3:8000", "http://localhost:8000");
    }

    @Test
    void joinNeedsAUrl() {
        assertThatThrownBy(() -> plan(Map.of("JOIN", "yes"))).hasMessageContaining("must be the URL of a node");
    }
}
