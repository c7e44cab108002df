package io.quorate.node;

import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.node.access.AuditLog;
import io.quorate.node.access.NodeAccess;
import io.quorate.node.config.ControllerGroup;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.MemoryBudget;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.SettingType;
import io.quorate.node.config.Settings;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.wiring.controller.ControllerOptions;
import io.quorate.node.wiring.worker.StorageKind;
import io.quorate.node.wiring.worker.WorkerDisk;
import io.quorate.node.wiring.worker.WorkerOptions;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.net.HostPort;
import io.quorate.platform.text.Urls;
import io.quorate.platform.tls.InvalidCertificateException;
import io.quorate.platform.tls.NodeTls;
import io.quorate.storage.backup.BackupSecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Computes the options that depend on several settings or on the environment, such as ports, addresses and paths. */
public final class NodeOptions {
    /** The value of REDIS_PORT that disables the Redis protocol. */
    public static final String NO_REDIS = "off";

    /** The ports at which Redis clients discover the other workers. */
    private static final List<Setting> DISCOVERY_PORTS =
            List.of(Setting.SENTINEL_PORT, Setting.CLUSTER_PORT, Setting.REPLICA_PORT);

    private static final Logger LOG = LoggerFactory.getLogger(NodeOptions.class);

    /** One core is for the event loop, and one for the threads of its log and store. */
    private static final int CORES_PER_LOOP = 2;

    private static final int CONTROLLER_PORT = 8_000;
    private static final int WORKER_PORT = 8_001;
    public static final int PEER_PORT_OFFSET = 1_000;
    private static final int REDIS_PORT_OFFSET = 1_000;
    private static final int STANDARD_REDIS_PORT = 6_379;
    private static final int MAX_PORT = 65_535;
    private static final Set<String> WILDCARD_HOSTS = Set.of("0.0.0.0", "::", "[::]");

    private final Settings settings;
    private final boolean inImage;
    private final Optional<NodeTls> nodeTls;
    private final Optional<NodeAccess> nodeAccess;
    private final Optional<DataDirectory> nodeDirectory;

    /** @param inImage whether this is the container image, which stores data in {@code /app/data} */
    public NodeOptions(Settings settings, boolean inImage) {
        this(settings, inImage, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** For a part of a node of {@code quorate serve}, which shares these with its other part if the node is secured. */
    public NodeOptions(
            Settings settings, DataDirectory directory, Optional<NodeTls> nodeTls, Optional<NodeAccess> nodeAccess) {
        this(settings, false, Optional.of(directory), nodeTls, nodeAccess);
    }

    private NodeOptions(
            Settings settings,
            boolean inImage,
            Optional<DataDirectory> nodeDirectory,
            Optional<NodeTls> nodeTls,
            Optional<NodeAccess> nodeAccess) {
        this.settings = settings;
        this.inImage = inImage;
        this.nodeDirectory = nodeDirectory;
        this.nodeTls = nodeTls;
        this.nodeAccess = nodeAccess;
    }

    public static boolean isWildcard(String host) {
        return WILDCARD_HOSTS.contains(host);
    }

    /** Returns the options of a worker that has the process to itself. */
    public WorkerOptions worker() throws InvalidSettingsException {
        return worker(1);
    }

    /** Returns the options of a worker that shares the process's memory with other workers. */
    public WorkerOptions worker(int workersInProcess) throws InvalidSettingsException {
        return loop(
                settings.given(Setting.ID).map(ProcessId::new),
                1,
                new WorkerOptions.Shared(workerDir(), 1),
                MemoryBudget.inThisProcess(workersInProcess, settings));
    }

    /**
     * Returns the options of each loop of a worker that has the process to itself. There are more than LOOPS if further
     * ones still store replicas.
     */
    public List<WorkerOptions> loops() throws InvalidSettingsException, StartupException {
        int wanted = settings.lowerCase(Setting.LOOPS).equals("auto")
                ? Math.clamp(Runtime.getRuntime().availableProcessors() / CORES_PER_LOOP, 1, LoopId.MAX_LOOPS)
                : settings.number(Setting.LOOPS);
        if (wanted == 1 && !Files.exists(workerDir().loops())) {
            return List.of(worker());
        }
        Optional<ProcessId> id = Optional.of(
                settings.isGiven(Setting.ID)
                        ? new ProcessId(settings.text(Setting.ID))
                        : WorkerDisk.storedOrNewId(workerDir()));
        int count = LoopId.MAX_LOOPS;
        while (count > wanted && !holdsReplicas(id, count)) {
            count--;
        }
        if (count > wanted) {
            LOG.warn(
                    "LOOPS is {}, but {} loops will run, because further ones still store replicas. To remove them, run 'quorate drain {}' and restart the worker.",
                    wanted,
                    count,
                    IntStream.rangeClosed(wanted + 1, count)
                            .mapToObj(number -> new LoopId(id.get(), number).toString())
                            .collect(Collectors.joining(" ")));
        }
        var process = new WorkerOptions.Shared(workerDir(), count);
        List<WorkerOptions> loops = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            loops.add(loop(id, number, process, MemoryBudget.ofLoop(count, settings)));
        }
        return List.copyOf(loops);
    }

    private boolean holdsReplicas(Optional<ProcessId> id, int number)
            throws InvalidSettingsException, StartupException {
        return Files.exists(workerDir().loop(number).root())
                && WorkerDisk.holdsReplicas(loop(
                        id, number, new WorkerOptions.Shared(workerDir(), number), MemoryBudget.ofLoop(1, settings)));
    }

    private DataDirectory workerDir() {
        return nodeDirectory.orElseGet(() -> DataDirectory.of(dataDir("worker-" + port(WORKER_PORT)), Role.WORKER));
    }

    private static int portOfLoop(int first, int number) throws InvalidSettingsException {
        int port = first + number - 1;
        if (port > MAX_PORT) {
            throw new InvalidSettingsException("The peer port of loop " + number + " would be " + port
                    + ", but the highest port is " + MAX_PORT + ". Choose a lower first port.");
        }
        return port;
    }

    private WorkerOptions loop(Optional<ProcessId> id, int number, WorkerOptions.Shared process, MemoryBudget memory)
            throws InvalidSettingsException {
        int port = port(WORKER_PORT);
        Optional<String> peer = advertisedPeer(peerPort(port));
        Optional<HostPort> first = peer.flatMap(HostPort::parse);
        if (number > 1 && first.isPresent()) {
            peer = Optional.of(
                    new HostPort(first.get().host(), portOfLoop(first.get().port(), number)).toString());
        }
        WorkerOptions options = new WorkerOptions(
                settings,
                id.map(own -> new LoopId(own, number)),
                process.directory().loop(number),
                settings.list(Setting.CONTROLLER_ADDRESSES).stream()
                        .map(NodeOptions::withoutSlash)
                        .toList(),
                settings.text(Setting.HOST),
                port,
                portOfLoop(peerPort(port), number),
                firstRedisPort(port),
                advertisedHttp(),
                peer,
                StorageKind.valueOf(settings.lowerCase(Setting.STORAGE).toUpperCase(Locale.ROOT)),
                memory,
                allowedHosts(),
                encryption(settings.given(Setting.ID), Optional.of(Urls.reachable(settings.text(Setting.HOST)))),
                nodeAccess,
                audit(),
                backupSecrets(),
                process);
        if (options.redisTlsPort().isPresent()
                && options.tls().filter(NodeTls::servesClients).isEmpty()) {
            throw new InvalidSettingsException(
                    "REDIS_TLS_PORT is set, but the node has no certificate. Set TLS_DIR, or for 'serve' TLS_CERT_FILE.");
        }
        checkDiscoveryPorts(options);
        RedisEndpoints redis = options.advertisedRedis();
        if (number == 1 && (redis.sentinel().isPresent() || redis.cluster().isPresent())) {
            options.tls()
                    .ifPresent(tls -> redis.addresses()
                            .map(SettingType.Endpoint::host)
                            .distinct()
                            .forEach(host -> tls.checkHost(host, "ADVERTISE_REDIS")));
        }
        return options;
    }

    /** Returns REDIS_PORT, or else REDIS_TLS_PORT. */
    private OptionalInt firstRedisPort(int httpPort) throws InvalidSettingsException {
        OptionalInt plain =
                redisPort(settings.given(Setting.REDIS_PORT), settings.isTrue(Setting.REDIS_PROFILE), httpPort);
        OptionalInt tls = Settings.port(settings.text(Setting.REDIS_TLS_PORT));
        if (tls.isPresent() && tls.equals(plain)) {
            throw new InvalidSettingsException("REDIS_TLS_PORT and REDIS_PORT both use port " + tls.getAsInt()
                    + ". Choose another port, or set REDIS_PORT=off.");
        }
        return plain.isPresent() ? plain : tls;
    }

    /** Servers of one process may share a port, so binding it would not detect a duplicate. */
    private void checkDiscoveryPorts(WorkerOptions options) throws InvalidSettingsException {
        Map<Integer, Setting> used = new HashMap<>();
        used.put(options.httpPort(), Setting.PORT);
        used.put(options.peerPort(), Setting.PEER_PORT);
        options.redisPort().ifPresent(port -> used.put(port, Setting.REDIS_PORT));
        options.redisTlsPort().ifPresent(port -> used.put(port, Setting.REDIS_TLS_PORT));
        for (Setting setting : DISCOVERY_PORTS) {
            OptionalInt port = setting == Setting.SENTINEL_PORT
                    ? options.sentinelPort()
                    : setting == Setting.CLUSTER_PORT ? options.clusterPort() : options.replicaPort();
            if (port.orElse(0) == 0) {
                continue;
            }
            if (options.redisPort().isEmpty()) {
                throw new InvalidSettingsException(setting + " is set, but REDIS_PORT is off. Set REDIS_PORT too.");
            }
            Setting other = used.put(port.getAsInt(), setting);
            if (other != null) {
                throw new InvalidSettingsException(
                        setting + " and " + other + " both use port " + port.getAsInt() + ". Choose another port.");
            }
        }
    }

    public ControllerOptions controller() throws InvalidSettingsException {
        String id = settings.given(Setting.ID).orElse("c1");
        Optional<ControllerGroup> group = ControllerGroup.of(settings);
        Optional<ControllerGroup.Member> self = group.flatMap(all -> all.member(id));
        int port = settings.givenNumber(Setting.PORT)
                .or(() -> self.map(ControllerGroup.Member::httpPort))
                .orElse(port(CONTROLLER_PORT));
        return new ControllerOptions(
                settings,
                id,
                nodeDirectory.orElseGet(() -> DataDirectory.of(dataDir(id), Role.CONTROLLER)),
                settings.text(Setting.HOST),
                port,
                group.map(NodeOptions::peers).orElse(List.of(singleController(id, port))),
                expectedWorkers(),
                allowedHosts(group),
                encryption(Optional.of(id), Optional.empty()),
                nodeAccess,
                audit(),
                settings.given(Setting.ADMIN_PASSWORD_FILE).map(Path::of),
                backupSecrets());
    }

    private BackupSecrets backupSecrets() {
        return new BackupSecrets(
                settings.given(Setting.BACKUP_KEY_FILE).map(Path::of),
                settings.given(Setting.BACKUP_S3_FILE).map(Path::of));
    }

    private AuditLog.Scope audit() {
        return AuditLog.Scope.valueOf(settings.lowerCase(Setting.AUDIT).toUpperCase(Locale.ROOT));
    }

    /**
     * Loads the certificate from {@code TLS_DIR/<id>} if that directory exists, otherwise from TLS_DIR.
     *
     * @param advertisedHost the host that the node advertises if ADDRESS is not set
     */
    private Optional<NodeTls> encryption(Optional<String> id, Optional<String> advertisedHost)
            throws InvalidSettingsException {
        if (nodeTls.isPresent()) {
            return nodeTls;
        }
        Optional<Path> all = settings.given(Setting.TLS_DIR).map(Path::of);
        Optional<Path> directory = all.map(
                shared -> id.map(shared::resolve).filter(Files::isDirectory).orElse(shared));
        Optional<String> host = settings.given(Setting.ADDRESS).map(Urls::host).or(() -> advertisedHost);
        try {
            return directory.isEmpty() ? Optional.empty() : Optional.of(NodeTls.with(directory.get(), host));
        } catch (InvalidCertificateException unusable) {
            throw new InvalidSettingsException(String.valueOf(unusable.getMessage()));
        }
    }

    private static List<ControllerOptions.Peer> peers(ControllerGroup group) {
        return group.members().stream()
                .map(member -> new ControllerOptions.Peer(member.id(), member.http(), member.host(), member.peerPort()))
                .toList();
    }

    private ControllerOptions.Peer singleController(String id, int port) throws InvalidSettingsException {
        String host = Urls.reachable(settings.text(Setting.HOST));
        String http = advertisedHttp().orElse("http://" + host + ":" + port);
        boolean wildcard = WILDCARD_HOSTS.contains(settings.text(Setting.HOST));
        return new ControllerOptions.Peer(id, http, wildcard ? Urls.host(http) : host, peerPort(port));
    }

    private int port(int fallback) {
        return settings.givenNumber(Setting.PORT)
                .or(() -> settings.given(Setting.ADDRESS)
                        .map(address -> Urls.components(address).getPort())
                        .filter(port -> port > 0))
                .orElse(fallback);
    }

    private int peerPort(int port) throws InvalidSettingsException {
        int peer = settings.givenNumber(Setting.PEER_PORT).orElse(port + PEER_PORT_OFFSET);
        if (peer > MAX_PORT) {
            throw new InvalidSettingsException("The peer port would be " + peer + " (PORT + " + PEER_PORT_OFFSET
                    + "), but the highest port is " + MAX_PORT + ". Set PEER_PORT.");
        }
        return peer;
    }

    /**
     * Returns the Redis port of a worker; empty if it has none.
     *
     * @param given REDIS_PORT, if it is set
     */
    public static OptionalInt redisPort(Optional<String> given, boolean hasProfile, int httpPort) {
        if (given.isPresent()) {
            return Settings.port(given.get());
        }
        int offset = hasProfile ? WORKER_PORT - STANDARD_REDIS_PORT : REDIS_PORT_OFFSET;
        return httpPort > offset ? OptionalInt.of(httpPort - offset) : OptionalInt.empty();
    }

    private Path dataDir(String defaultName) {
        return settings.given(Setting.DATA_DIR)
                .map(Path::of)
                .orElseGet(() -> inImage
                        ? Path.of("/app/data")
                        : Path.of("quorate-data", settings.given(Setting.ID).orElse(defaultName)));
    }

    private Optional<String> advertisedHttp() {
        return settings.given(Setting.ADDRESS).map(NodeOptions::withoutSlash);
    }

    private static String withoutSlash(String address) {
        return address.endsWith("/") ? address.substring(0, address.length() - 1) : address;
    }

    /** Other machines cannot connect to a wildcard address, so the host of ADDRESS is advertised instead. */
    private Optional<String> advertisedPeer(int peerPort) throws InvalidSettingsException {
        boolean wildcard = WILDCARD_HOSTS.contains(settings.text(Setting.HOST));
        if (settings.isGiven(Setting.ADVERTISE_PEER) || !wildcard) {
            return settings.given(Setting.ADVERTISE_PEER);
        }
        String address = settings.given(Setting.ADDRESS)
                .orElseThrow(
                        () -> new InvalidSettingsException("HOST is the wildcard address " + settings.text(Setting.HOST)
                                + ", so other nodes need an address for this worker. Set ADDRESS, for example"
                                + " ADDRESS=http://worker1:8001."));
        return Optional.of(Urls.host(address) + ":" + peerPort);
    }

    private int expectedWorkers() {
        String text = settings.text(Setting.WORKERS);
        return text.matches("\\d+")
                ? Integer.parseInt(text)
                : settings.list(Setting.WORKERS).size();
    }

    private Set<String> allowedHosts(Optional<ControllerGroup> group) {
        Set<String> names = allowedHosts();
        group.ifPresent(all -> all.members().forEach(member -> names.add(member.host())));
        return names;
    }

    private Set<String> allowedHosts() {
        TreeSet<String> names = new TreeSet<>(settings.list(Setting.ALLOWED_HOSTS));
        names.add(settings.text(Setting.HOST));
        settings.given(Setting.ADDRESS).map(Urls::host).ifPresent(names::add);
        return names;
    }
}
