package io.quorate.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.access.StartupGate;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.RedisServerConfig;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.config.TestConfigs;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.wiring.NodeContext;
import io.quorate.node.wiring.NodeLink;
import io.quorate.platform.tls.TlsOptions;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberTest {
    private static NodeConfig onPorts(List<Integer> ports) throws Exception {
        RedisServerConfig redis = new RedisServerConfig(
                Optional.empty(), "", TlsOptions.DEFAULT, List.of(), Optional.empty(), "127.0.0.1", ports);
        return NodeConfig.of(Settings.of(Role.NODE, Map.of(Setting.REDIS_PORT, "6379")), redis, false);
    }

    @Test
    void otherPortsAreTakenOnlyIfTheyAreOfferedAndNeeded() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            NodeConfig fixed = TestConfigs.of(Role.NODE, Map.of("PORT", "" + port));
            List<Integer> offered = List.of(port, port - 1, port - 10, port - 20, port - 30);

            NodeConfig moved = Member.onFreePorts(onPorts(offered));

            assertThat(Member.onFreePorts(fixed)).isSameAs(fixed);
            assertThat(moved.network().port()).isIn(offered.subList(2, 5));
            assertThat(moved.workerNetwork().url())
                    .isEqualTo("http://127.0.0.1:" + (moved.network().port() + 1));
        }
    }

    @Test
    void aNodeFindsItselfInTheListAndAsksItsOwnControllerFirst(@TempDir Path directory) throws Exception {
        NodeConfig config = TestConfigs.of(
                Role.NODE, directory, Map.of("PORT", "8100", "JOIN", "http://localhost:8000/,http://localhost:8100"));
        NodeIdentity stored = new NodeIdentity("n", "n.1", false, List.of("http://10.0.0.3:8000"));

        NodeContext node = new NodeContext(
                config,
                DataDirectory.ofNode(directory),
                Optional.of(stored),
                Optional.empty(),
                Optional.empty(),
                new StartupGate(),
                new NodeLink());

        assertThat(config.network().url()).isEqualTo("http://localhost:8100");
        assertThat(node.controllers())
                .containsExactly("http://127.0.0.1:8100", "http://10.0.0.3:8000", "http://localhost:8000");
    }
}
