package io.quorate.acceptance.fuzz;

import io.quorate.acceptance.torture.machine.RunCleanup;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.ClusterRequest;
import io.quorate.node.cluster.RunningCluster;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Settings;
import io.quorate.platform.failure.CommandFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A controller and four workers in this process. */
final class FuzzedCluster implements AutoCloseable {
    static final int WORKERS = 4;
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);

    private final RunningCluster cluster;
    private final int port;

    /**
     * Starts the cluster and waits until it is ready.
     *
     * @param directory emptied first if it contains an earlier cluster
     * @param port the controller's port; the workers use the following ports
     * @param onUnexpectedExit called when a node exits unexpectedly
     * @throws IllegalStateException if the cluster cannot start
     */
    FuzzedCluster(Path directory, int port, Consumer<String> onUnexpectedExit) {
        this.port = port;
        try {
            if (Files.exists(directory.resolve("cluster.json"))) {
                RunCleanup.deleteAllIn(directory);
            }
            cluster = RunningCluster.prepare(
                    new ClusterDirectory(directory), request(port), false, events(onUnexpectedExit));
            cluster.start();
        } catch (CommandFailedException refused) {
            throw new IllegalStateException("The cluster cannot start: " + refused.getMessage(), refused);
        }
        List<String> missing = cluster.awaitReady(READY_TIMEOUT);
        if (!missing.isEmpty()) {
            close();
            throw new IllegalStateException("The cluster is not ready: " + String.join("; ", missing));
        }
    }

    private static ClusterRequest request(int port) throws InvalidSettingsException {
        Settings settings = Settings.of(Role.CLUSTER, Map.of(), Map.of("PARTITIONS", "16"), PropertiesFile.NONE);
        return new ClusterRequest(Optional.of(1), Optional.of(WORKERS), Optional.of(port), settings);
    }

    private static RunningCluster.Events events(Consumer<String> onUnexpectedExit) {
        return new RunningCluster.Events() {
            @Override
            public void nodeExited(String id, String line) {
                onUnexpectedExit.accept(id + " exited unexpectedly: " + line);
            }

            @Override
            public void changed(String line) {
                // The fuzzer never changes the set of nodes.
            }
        };
    }

    /** The ports of the controller and of the workers. */
    List<Integer> ports() {
        return IntStream.rangeClosed(0, WORKERS).mapToObj(i -> port + i).toList();
    }

    @Override
    public void close() {
        cluster.stopAll();
    }
}
