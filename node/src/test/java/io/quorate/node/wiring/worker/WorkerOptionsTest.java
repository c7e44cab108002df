package io.quorate.node.wiring.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.config.Role;
import io.quorate.node.config.TestConfigs;
import io.quorate.node.wiring.NodeContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerOptionsTest {
    private static List<WorkerOptions> loops(Path data, Map<String, String> environment) throws Exception {
        return WorkerOptions.ofLoops(
                new NodeContext(TestConfigs.of(Role.WORKER, data, environment), Optional.empty()), 1);
    }

    @Test
    void loopsShareTheClientPortsAndDivideTheMemory(@TempDir Path data) throws Exception {
        WorkerOptions third = loops(
                        data, Map.of("ID", "w1", "LOOPS", "3", "MEMORY", "48MiB", "ADVERTISE_PEER", "host:100"))
                .getLast();
        assertThat(third.id()).hasToString("w1~3");
        assertThat(third.directory().root()).isEqualTo(data.resolve(".quorate/loops/3"));
        assertThat(third.network().port()).isEqualTo(8_001);
        assertThat(third.network().peerPort()).isEqualTo(9_003);
        assertThat(third.network().peerAddress()).isEqualTo("host:102");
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
