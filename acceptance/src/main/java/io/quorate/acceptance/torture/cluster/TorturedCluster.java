package io.quorate.acceptance.torture.cluster;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.ControllerView;
import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.machine.Network;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.client.http.Credentials;
import io.quorate.node.cluster.ChildCommand;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** The node processes of a run. */
public final class TorturedCluster implements AutoCloseable {
    static final int REPLICAS = 3;
    static final int WRITE_QUORUM = 2;
    public static final int REDELIVERED_DATABASE = 2;

    /** A worker with less free space than this rejects new values. */
    public static final long DISK_RESERVE_BYTES = 48L << 20;

    /** Shorter than the default, so that some Redis commands time out. */
    public static final Duration REDIS_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration ADMIN_TIMEOUT = Duration.ofSeconds(2);
    private static final int PEER_PORT_OFFSET = 1_000;
    private static final int REDIS_PORT_OFFSET = -1_000;

    /** Relative to the Redis port. */
    public static final int SENTINEL_PORT_OFFSET = 100;

    public static final int CLUSTER_PORT_OFFSET = 200;
    private static final int CONTROLLER_STEP = 100;

    public final RunPlan plan;
    public final Violations violations;
    private final Network network;
    private final boolean hasSmallDisk;
    private final Optional<SecureRun> secure;
    private final Map<String, NodeUnderTest> nodes = new LinkedHashMap<>();
    private final List<NodeUnderTest> clientProcesses = new CopyOnWriteArrayList<>();
    private final List<PowerFailure> powerFailures = new ArrayList<>();
    private final ControllerView view;

    /** A power failure of all machines, and the time from which their syncs did not return. */
    public record PowerFailure(long syncsStoppedNanos, long nanos) {}

    /**
     * @param hasSmallDisk whether a file system is mounted at {@link #smallDisk}
     * @param violations receives the unexpected exits of processes
     */
    TorturedCluster(RunPlan plan, Network network, boolean hasSmallDisk, Violations violations) {
        this.plan = plan;
        this.network = network;
        this.violations = violations;
        this.hasSmallDisk = hasSmallDisk;
        this.secure = plan.secure ? Optional.of(new SecureRun(plan.directory().resolve("tls"))) : Optional.empty();
        RunPlan.NODES.forEach(id -> {
            List<String> command = network.inside(
                    id,
                    ChildCommand.of(isWorker(id) ? Role.WORKER : Role.CONTROLLER, flags(id), RunPlan.WORKERS.size()));
            nodes.put(
                    id, new NodeUnderTest(id, plan.directory().resolve(id), data(id), command, violations::violation));
        });
        Optional<Credentials> credentials = secure.map(_ -> Credentials.of(SecureRun.USER, SecureRun.PASSWORD));
        this.view = new ControllerView(
                RunPlan.CONTROLLERS.stream().map(this::address).toList(),
                ConnectionSecurity.of(secure.map(SecureRun::tls), credentials, List.of()),
                ADMIN_TIMEOUT);
    }

    public ControllerView view() {
        return view;
    }

    /** Waits until all partitions are healthy and all workers are up. Returns the problem that remains, if any. */
    public Optional<String> awaitHealthy(Duration timeout) {
        return Polling.untilSolved(timeout, () -> {
            ClusterStatus status = view.status();
            return status.problem(RunPlan.WORKERS.size())
                    .or(() -> Optional.of("partitions are missing")
                            .filter(_ -> status.count("partitions") != RunPlan.PARTITIONS));
        });
    }

    /** Returns the mount point of the small disk. */
    static Path smallDisk(RunPlan plan) {
        return plan.directory().resolve(RunPlan.SMALL_DISK_WORKER).resolve("disk");
    }

    private Path data(String id) {
        boolean small = hasSmallDisk && id.equals(RunPlan.SMALL_DISK_WORKER);
        return (small ? smallDisk(plan) : plan.directory().resolve(id)).resolve("data");
    }

    private static boolean isWorker(String id) {
        return id.startsWith("w");
    }

    private static int number(String id) {
        return Integer.parseInt(id.substring(1));
    }

    private int httpPort(String id) {
        return plan.port + (isWorker(id) ? number(id) : (number(id) - 1) * CONTROLLER_STEP);
    }

    private int peerPort(String id) {
        return httpPort(id) + PEER_PORT_OFFSET + (isWorker(id) ? (number(id) - 1) * (plan.loops - 1) : 0);
    }

    private Map<Setting, String> flags(String id) {
        EnumMap<Setting, String> flags = new EnumMap<>(Setting.class);
        flags.put(Setting.ID, id);
        flags.put(Setting.HOST, network.host(id));
        flags.put(Setting.PROTECTED_MODE, "no");
        secure.ifPresent(run -> flags.putAll(run.issueCertificate(id, network.host(id))));
        flags.put(Setting.ADDRESS, advertised(id));
        flags.put(Setting.PORT, Integer.toString(httpPort(id)));
        flags.put(Setting.PEER_PORT, Integer.toString(peerPort(id)));
        flags.put(Setting.DATA_DIR, data(id).toString());
        if (isWorker(id)) {
            flags.put(
                    Setting.CONTROLLER_ADDRESSES,
                    RunPlan.CONTROLLERS.stream().map(this::advertised).collect(Collectors.joining(",")));
            flags.put(Setting.DISK_RESERVE, Long.toString(DISK_RESERVE_BYTES));
            flags.put(Setting.LOOPS, Integer.toString(plan.loops));
            flags.put(Setting.SENTINEL_PORT, Integer.toString(redisAddress(id).getPort() + SENTINEL_PORT_OFFSET));
            flags.put(Setting.CLUSTER_PORT, Integer.toString(redisAddress(id).getPort() + CLUSTER_PORT_OFFSET));
            flags.put(Setting.LOG_MAX_BYTES, "64MiB");
            flags.put(Setting.REDELIVER, Integer.toString(REDELIVERED_DATABASE));
            flags.put(Setting.REDIS_TIMEOUT, Long.toString(REDIS_TIMEOUT.toSeconds()));
        } else {
            flags.put(Setting.WORKERS, Integer.toString(RunPlan.WORKERS.size()));
            flags.put(Setting.PARTITIONS, Integer.toString(RunPlan.PARTITIONS));
            flags.put(Setting.REPLICAS, Integer.toString(REPLICAS));
            flags.put(Setting.WRITE_QUORUM, Integer.toString(WRITE_QUORUM));
            flags.put(Setting.CONTROLLERS, controllerGroup());
        }
        return flags;
    }

    private String controllerGroup() {
        return RunPlan.CONTROLLERS.stream()
                .map(id -> id + "@" + network.host(id) + ":" + httpPort(id) + ":" + peerPort(id))
                .collect(Collectors.joining(","));
    }

    /** Returns the URL at which clients reach a node. */
    public String address(String id) {
        return secure.isPresent() ? advertised(id).replace("http:", "https:") : advertised(id);
    }

    /** Returns a builder for a client with an administrator's rights and the default deadline. */
    public QuorateClientBuilder builder(List<String> addressed) {
        QuorateClientBuilder builder = QuorateClient.builder();
        addressed.forEach(id -> builder.address(address(id)));
        secure().ifPresent(run ->
                builder.certificateAuthority(run.caCertificate()).credentials(SecureRun.USER, SecureRun.PASSWORD));
        return builder;
    }

    /** Returns a process that is not started yet, and is killed with the cluster. */
    public NodeUnderTest clientProcess(String id, List<String> command) {
        Path directory = plan.directory().resolve(id);
        NodeUnderTest process = new NodeUnderTest(id, directory, directory, command, violations::violation);
        clientProcesses.add(process);
        return process;
    }

    public InetSocketAddress redisAddress(String worker) {
        return new InetSocketAddress(network.host(worker), httpPort(worker) + REDIS_PORT_OFFSET);
    }

    /** Connects to a port relative to a worker's Redis port, and authenticates if the run is secure. */
    public RedisConnection connectRedis(String worker, int portOffset) throws IOException {
        var address =
                new InetSocketAddress(network.host(worker), redisAddress(worker).getPort() + portOffset);
        Socket socket =
                secure.isPresent() ? secure.get().tls().getSocketFactory().createSocket() : new Socket();
        RedisConnection connection = new RedisConnection(socket, address, REDIS_TIMEOUT.multipliedBy(2));
        try {
            if (secure.isPresent()) {
                // While security is off this fails, and is not needed.
                connection.call("AUTH", SecureRun.USER, SecureRun.PASSWORD);
            }
            return connection;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    public Optional<SecureRun> secure() {
        return secure;
    }

    private String advertised(String id) {
        return "http://" + network.host(id) + ":" + httpPort(id);
    }

    public NodeUnderTest node(String id) {
        return Objects.requireNonNull(nodes.get(id), id);
    }

    public Collection<NodeUnderTest> nodes() {
        return nodes.values();
    }

    /** Starts every node that is not running. */
    public void startAll() {
        nodes.values().forEach(NodeUnderTest::start);
    }

    /** Those so far. Confined to the thread that injects the faults. */
    public List<PowerFailure> powerFailures() {
        return powerFailures;
    }

    /** Makes a database relaxed, and returns the problem that remains after the timeout, if any. */
    public Optional<String> relax(int database, Duration timeout) {
        return Polling.untilSolved(
                timeout,
                () -> Optional.of(view.post("/admin/durability", Map.of("database", database, "durability", "relaxed")))
                        .filter(reply -> !reply.isSuccess())
                        .map(Object::toString));
    }

    /** Kills all nodes and prevents restarts. */
    @Override
    public void close() {
        view.close();
        clientProcesses.forEach(NodeUnderTest::beginFinalKill);
        nodes.values().forEach(NodeUnderTest::beginFinalKill);
        nodes.values().forEach(NodeUnderTest::kill);
    }
}
