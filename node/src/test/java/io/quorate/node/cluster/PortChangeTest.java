package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Settings;
import io.quorate.platform.failure.CommandFailedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortChangeTest {
    @TempDir
    private Path root;

    private static ClusterRequest request(int port) throws Exception {
        Settings settings = Settings.of(Role.CLUSTER, Map.of(), Map.of(), PropertiesFile.NONE);
        return new ClusterRequest(Optional.empty(), Optional.empty(), Optional.of(port), settings, false);
    }

    @Test
    void portsCannotChangeWhileANodeIsRunning() throws Exception {
        ClusterDirectory directory = new ClusterDirectory(root);
        directory.save(request(36_000).create().asCreated());
        directory.node("w1").create();
        directory.node("w1").record(NodeProcess.of(ProcessHandle.current(), List.of("worker")));
        RunningCluster.Events ignored = new RunningCluster.Events() {
            @Override
            public void nodeExited(String id, String line) {}

            @Override
            public void changed(String line) {}
        };

        assertThatThrownBy(() -> RunningCluster.prepare(directory, request(36_500), true, ignored))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("'quorate down' before changing ports");
    }
}
