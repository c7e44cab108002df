package io.quorate.node.config;

import io.quorate.api.Partitioner;
import io.quorate.storage.backup.BackupSecrets;
import io.quorate.transfer.load.RedisFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * All that a node is told, typed and validated. Nothing that runs a node reads a {@link Setting}. The parts for a role that
 * the node lacks have their defaults, and are not used.
 *
 * @param id empty for the stored ID, or else a default one
 * @param network that of the controller, if the node has one
 */
public record NodeConfig(
        Role role,
        Optional<String> id,
        Path directory,
        Network network,
        Common common,
        SecurityConfig security,
        ControllerConfig controller,
        WorkerConfig worker,
        MemberConfig member) {
    /** The ID of a controller that is given none. */
    public static final String FIRST_CONTROLLER = "c1";

    /**
     * What applies to both roles.
     *
     * @param machine empty if it is to be detected
     * @param partitioner empty for that of the cluster
     * @param logFile empty for standard error
     */
    public record Common(
            Optional<String> machine,
            long requestTimeoutMillis,
            long heartbeatIntervalMillis,
            Optional<Partitioner> partitioner,
            BackupSecrets backupSecrets,
            Optional<String> logFile) {
        static Common of(Settings settings) {
            return new Common(
                    settings.given(Setting.MACHINE),
                    settings.millis(Setting.REQUEST_TIMEOUT),
                    settings.millis(Setting.HEARTBEAT_INTERVAL),
                    settings.given(Setting.PARTITIONER).flatMap(Partitioner::parse),
                    new BackupSecrets(settings.path(Setting.BACKUP_KEY_FILE), settings.path(Setting.BACKUP_S3_FILE)),
                    settings.given(Setting.LOG_FILE));
        }
    }

    /** @param inImage whether this is the container image, where a single role has its data in {@code /app/data} */
    public static NodeConfig of(Settings settings, boolean inImage) throws InvalidSettingsException {
        return of(settings, RedisServerConfig.NONE, inImage);
    }

    /** Reads no file, but may look up the host names of ADDRESS and JOIN. */
    public static NodeConfig of(Settings settings, RedisServerConfig redis, boolean inImage)
            throws InvalidSettingsException {
        Role role = settings.role();
        Optional<String> id = settings.given(Setting.ID);
        ControllerConfig controller = ControllerConfig.of(settings);
        Network network =
                role == Role.NODE ? Network.ofNode(settings, redis) : Network.ofRole(settings, controller.group());
        Path directory = directory(settings, redis, network, inImage);
        WorkerConfig worker = WorkerConfig.of(settings, role == Role.NODE ? network.next() : network, directory);
        NodeConfig config = new NodeConfig(
                role,
                id,
                directory,
                network,
                Common.of(settings),
                SecurityConfig.of(settings, redis),
                controller,
                worker,
                MemberConfig.of(settings, redis, network, directory));
        if (role.hasWorker()) {
            config.checkWorkerPorts();
        }
        return config;
    }

    private static Path directory(Settings settings, RedisServerConfig redis, Network network, boolean inImage) {
        Optional<Path> given = settings.path(Setting.DATA_DIR);
        if (settings.role() == Role.NODE) {
            return given.or(() -> redis.files().map(RedisFiles::dataDirectory))
                    .orElse(Path.of("quorate-data", "node"))
                    .toAbsolutePath()
                    .normalize();
        }
        String name = settings.given(Setting.ID)
                .orElse(settings.role() == Role.WORKER ? "worker-" + network.port() : FIRST_CONTROLLER);
        return given.orElse(inImage ? Path.of("/app/data") : Path.of("quorate-data", name));
    }

    /** Servers of one process may share a port, so binding it would not detect a duplicate. */
    private void checkWorkerPorts() throws InvalidSettingsException {
        Network own = workerNetwork();
        Map<Integer, Setting> used = new HashMap<>(Map.of(own.port(), Setting.PORT));
        for (int loop = 1; loop <= worker.loops(); loop++) {
            used.put(own.ofLoop(loop).peerPort(), Setting.PEER_PORT);
        }
        for (Map.Entry<Setting, Integer> port : worker.redisPorts().numbers().entrySet()) {
            Setting other = used.put(port.getValue(), port.getKey());
            // REDIS_BIND may give that port an address of its own.
            if (other != null && port.getKey() != Setting.REDIS_PORT) {
                throw new InvalidSettingsException(
                        port.getKey() + " and " + other + " both use port " + port.getValue() + ". Choose another port"
                                + (port.getKey() == Setting.REDIS_TLS_PORT ? ", or set REDIS_PORT=off." : "."));
            }
        }
    }

    /** A worker beside a controller has the ports above that controller's. */
    public Network workerNetwork() {
        return role == Role.NODE ? network.next() : network;
    }

    /** Returns the same node with its HTTP and peer ports moved. */
    public NodeConfig onPort(int port) {
        return new NodeConfig(
                role, id, directory, network.on(port, port), common, security, controller, worker, member);
    }
}
