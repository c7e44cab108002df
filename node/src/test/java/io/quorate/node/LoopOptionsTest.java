package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.cluster.LoopId;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.wiring.worker.WorkerDisk;
import io.quorate.node.wiring.worker.WorkerOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoopOptionsTest {
    private static List<WorkerOptions> loops(Path data, Map<String, String> environment) throws Exception {
        return new NodeOptions(
                        Settings.of(
                                Role.WORKER,
                                Map.of(Setting.DATA_DIR, data.toString()),
                                environment,
                                PropertiesFile.NONE),
                        false)
                .loops();
    }

    @Test
    void loopsShareTheClientPortsAndDivideTheMemory(@TempDir Path data) throws Exception {
        WorkerOptions third = loops(
                        data, Map.of("ID", "w1", "LOOPS", "3", "MEMORY", "48MiB", "ADVERTISE_PEER", "host:100"))
                .getLast();
        assertThat(third.id()).map(LoopId::toString).contains("w1~3");
        assertThat(third.directory().root()).isEqualTo(data.resolve(".quorate/loops/3"));
        assertThat(third.httpPort()).isEqualTo(8_001);
        assertThat(third.peerPort()).isEqualTo(9_003);
        assertThat(third.advertisedPeer()).contains("host:102");
        assertThat(third.memory().tableBytes()).isEqualTo(16 << 20);
    }

    @Test
    void anEmptyLoopAboveTheSettingDoesNotRunButPreservesAGeneratedId(@TempDir Path data) throws Exception {
        List<WorkerOptions> before = loops(data, Map.of("LOOPS", "2"));
        assertThat(WorkerDisk.holdsReplicas(before.getLast())).isFalse();
        assertThat(loops(data, Map.of()))
                .extracting(WorkerOptions::id)
                .containsExactly(before.getFirst().id());
    }

    @Test
    void peerPortsBeyondTheHighestAreRejected(@TempDir Path data) {
        assertThatThrownBy(() -> loops(data, Map.of("LOOPS", "2", "PEER_PORT", "65535")))
                .hasMessageContaining("loop 2 would be 65536");
    }
}
