package io.quorate.node.wiring.worker;

import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.http.worker.LoopServers;
import io.quorate.node.access.AuditLog;
import io.quorate.node.access.Authenticator;
import io.quorate.node.access.NodeAccess;
import io.quorate.node.access.StartupGate;
import io.quorate.node.config.MemoryBudget;
import io.quorate.node.config.Setting;
import io.quorate.node.config.SettingType.Endpoint;
import io.quorate.node.config.SettingType.MasterName;
import io.quorate.node.config.Settings;
import io.quorate.node.directory.DataDirectory;
import io.quorate.platform.net.BindAddresses;
import io.quorate.platform.text.Urls;
import io.quorate.platform.tls.NodeTls;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.execution.SnapshotLink;
import io.quorate.storage.backup.BackupSecrets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A worker's settings, plus the values that are derived from several settings or from the environment. A plain setting
 * is read from {@link #settings} where it is used.
 *
 * @param id empty to use the stored ID, or to generate one
 * @param controllers URLs of the controllers, at least one
 * @param httpPort 0 binds any free port, as for the other ports
 * @param redisPort REDIS_PORT, or else REDIS_TLS_PORT; empty if both are off
 * @param advertisedHttp empty to advertise the bound address
 * @param advertisedPeer empty to advertise the bound host and port
 * @param tls empty for plaintext
 * @param nodeAccess present for the worker of a secured node
 */
public record WorkerOptions(
        Settings settings,
        Optional<LoopId> id,
        DataDirectory directory,
        List<String> controllers,
        String host,
        int httpPort,
        int peerPort,
        OptionalInt redisPort,
        Optional<String> advertisedHttp,
        Optional<String> advertisedPeer,
        StorageKind storage,
        MemoryBudget memory,
        Set<String> allowedHosts,
        Optional<NodeTls> tls,
        Optional<NodeAccess> nodeAccess,
        AuditLog.Scope audit,
        BackupSecrets backupSecrets,
        Shared process) {
    /** The profile's Sentinel port is this much above the Redis port, as 26379 is above 6379, or below a high one. */
    private static final int SENTINEL_OFFSET = 20_000;

    private static final int HIGH_REDIS_PORT = 45_000;

    /**
     * What the loops of one worker share.
     *
     * @param directory that of the first loop, which contains those of the others
     * @param redisClients by client ID
     * @param mayAddLoops completes when a cluster whose feature level allows further loops has accepted the worker
     * @param controllersListener receives the URLs of the controllers whenever the active one announces them
     * @param node connects the worker to the controller of the same node
     * @param redisParameters what CONFIG SET has changed for this process
     * @param shutdownRequested completes when a client of a node has sent SHUTDOWN
     */
    public record Shared(
            DataDirectory directory,
            LoopServers servers,
            ConcurrentMap<Long, ClientState> redisClients,
            CompletableFuture<Boolean> mayAddLoops,
            StartupGate gate,
            AtomicReference<Consumer<List<String>>> controllersListener,
            NodeLink node,
            ConcurrentMap<String, String> redisParameters,
            CompletableFuture<Boolean> shutdownRequested,
            SnapshotLink snapshots) {
        public Shared(DataDirectory directory, int loops) {
            this(
                    directory,
                    new LoopServers(loops),
                    new ConcurrentHashMap<>(),
                    new CompletableFuture<>(),
                    new StartupGate(),
                    new AtomicReference<>(_ -> {}),
                    new NodeLink(),
                    new ConcurrentHashMap<>(),
                    new CompletableFuture<>(),
                    new SnapshotLink());
        }

        public int loops() {
            return servers.loops();
        }
    }

    public WorkerOptions {
        controllers = List.copyOf(controllers);
        allowedHosts = Set.copyOf(allowedHosts);
    }

    DataDirectory dataDir() {
        return directory;
    }

    public OptionalInt redisTlsPort() {
        return Settings.port(settings.text(Setting.REDIS_TLS_PORT));
    }

    /** Whether REDIS_PORT is on. */
    public boolean hasPlainRedisPort() {
        return redisPort.isPresent() && !redisPort.equals(redisTlsPort());
    }

    /** The addresses of REDIS_BIND. */
    private Stream<String> redisHosts() {
        return settings.list(Setting.REDIS_BIND).stream()
                .filter(_ -> redisPort.isPresent())
                .map(BindAddresses::host);
    }

    /** Returns a bound address that other machines can reach, if there is one. */
    String mostExposedHost() {
        return Stream.concat(Stream.of(host), redisHosts())
                .filter(Authenticator::isExposed)
                .findFirst()
                .orElse(host);
    }

    /** Returns the usual host, unless REDIS_BIND keeps the Redis port from it. */
    String redisHost(String usual) {
        boolean isBound =
                redisHosts().anyMatch(each -> each.equals("0.0.0.0") || each.equals(host) || each.equals(usual));
        return redisHosts()
                .findFirst()
                .filter(_ -> !isBound)
                .map(first -> first.equals("::") ? "::1" : first)
                .map(first -> first.contains(":") ? "[" + first + "]" : first)
                .orElse(usual);
    }

    /** Present only together with {@link #redisPort}. */
    public OptionalInt sentinelPort() {
        return sentinelPort(settings.given(Setting.SENTINEL_PORT), settings.isTrue(Setting.REDIS_PROFILE), redisPort);
    }

    /** @param given SENTINEL_PORT, if it is set */
    public static OptionalInt sentinelPort(Optional<String> given, boolean hasProfile, OptionalInt redisPort) {
        return given.map(Settings::port)
                .orElseGet(() -> redisPort.stream()
                        .filter(_ -> hasProfile)
                        .map(port -> port < HIGH_REDIS_PORT ? port + SENTINEL_OFFSET : port - SENTINEL_OFFSET)
                        .findFirst());
    }

    /** Present only together with {@link #sentinelPort}; 0 for any free port, which clients could not reach through a translation. */
    public OptionalInt replicaPort() {
        String port = sentinelPort().isEmpty() ? "off" : settings.text(Setting.REPLICA_PORT);
        if (!port.equalsIgnoreCase("any")) {
            return Settings.port(port);
        }
        return settings.given(Setting.ADVERTISE_REDIS).filter(Endpoint::hasPort).isPresent()
                ? OptionalInt.empty()
                : OptionalInt.of(0);
    }

    /** Present only together with {@link #redisPort}. */
    public OptionalInt clusterPort() {
        return Settings.port(settings.text(Setting.CLUSTER_PORT));
    }

    /** Returns each master name with its database, as the clients number it. */
    public SequencedMap<String, Integer> sentinelMasters() {
        SequencedMap<String, Integer> masters = new LinkedHashMap<>();
        settings.list(Setting.SENTINEL_MASTERS)
                .forEach(entry -> masters.put(MasterName.name(entry), MasterName.database(entry)));
        return masters;
    }

    public boolean sentinelAuth() {
        return settings.isTrue(Setting.SENTINEL_AUTH);
    }

    public String sentinelUser() {
        return settings.text(Setting.SENTINEL_USER);
    }

    public int redisDatabase() {
        return settings.number(Setting.REDIS_DATABASE);
    }

    public RedisEndpoints advertisedRedis() {
        return redisPort.isEmpty()
                ? RedisEndpoints.NONE
                : new RedisEndpoints(
                        advertised(Setting.ADVERTISE_REDIS, redisPort),
                        advertised(Setting.ADVERTISE_SENTINEL, sentinelPort()),
                        advertised(Setting.ADVERTISE_CLUSTER, clusterPort()),
                        redisDatabase());
    }

    private Optional<String> advertised(Setting override, OptionalInt port) {
        if (port.isEmpty()) {
            return Optional.empty();
        }
        String at = settings.given(override)
                .or(() -> settings.given(Setting.ADVERTISE_REDIS).map(Endpoint::host))
                .or(() -> advertisedHttp.map(Urls::host))
                .or(() -> advertisedPeer.map(Endpoint::host))
                .orElse(host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host);
        if (override == Setting.ADVERTISE_REDIS && !settings.isGiven(override)) {
            at = redisHost(at);
        }
        return Optional.of(Endpoint.hasPort(at) ? at : at + ":" + port.getAsInt());
    }
}
