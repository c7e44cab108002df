package io.quorate.node.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quorate.node.NodeOptions;
import io.quorate.node.config.ControllerGroup;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.SettingType;
import io.quorate.node.config.Settings;
import io.quorate.node.wiring.worker.WorkerOptions;
import io.quorate.platform.text.Urls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The layout of a local cluster, stored as {@code cluster.json}. Node IDs, ports and flags are derived from it.
 *
 * @param controllers 1, 3 or 5; fixed at creation
 * @param workers 1 to 99, as of the last startup
 * @param port the HTTP port of the first controller, as of the last startup
 * @param partitions PARTITIONS; fixed at creation
 * @param replicas REPLICAS at creation
 * @param writeQuorum WRITE_QUORUM at creation
 * @param storage STORAGE; fixed at creation
 * @param created whether the cluster has been ready at least once
 * @param settings the other settings of the last startup, by variable name, and any earlier PARTITIONER, REDIS_PROFILE and
 *     REDIS_DATABASE
 * @param secure whether the nodes have certificates and require TLS
 */
public record ClusterPlan(
        int controllers,
        int workers,
        int port,
        int partitions,
        int replicas,
        int writeQuorum,
        String storage,
        boolean created,
        Map<String, String> settings,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean secure) {
    /** Worker ports must fit between the ports of two controllers. */
    public static final int MAX_WORKERS = 99;

    public static final int DEFAULT_PORT = 8_000;

    /** The highest base port that leaves room for all derived ports. */
    public static final int MAX_PORT = 64_000;

    private static final String HTTP_SCHEME = "http://";
    private static final int CONTROLLER_STEP = 100;
    private static final int PEER_PORT_OFFSET = 1_000;

    public ClusterPlan {
        settings = java.util.Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    ClusterPlan asCreated() {
        return new ClusterPlan(
                controllers, workers, port, partitions, replicas, writeQuorum, storage, true, settings, secure);
    }

    /** Returns all nodes, controllers first. */
    public List<NodePlan> nodes() {
        List<NodePlan> nodes = new ArrayList<>(controllerNodes());
        for (int i = 1; i <= workers; i++) {
            nodes.add(new NodePlan("w" + i, Role.WORKER, port + i, port + PEER_PORT_OFFSET + i, redisPort(i)));
        }
        return nodes;
    }

    /** The first worker uses {@code REDIS_PORT}, and the others use the following ports. */
    private OptionalInt redisPort(int worker) {
        OptionalInt first = NodeOptions.redisPort(given(Setting.REDIS_PORT), hasProfile(), port + 1);
        return first.isPresent() ? OptionalInt.of(first.getAsInt() + worker - 1) : first;
    }

    /** Returns the node's SENTINEL_PORT, REPLICA_PORT and CLUSTER_PORT, if they are numbers. They are consecutive, as Redis ports are. */
    public Map<Setting, Integer> discoveryPorts(NodePlan node) {
        Map<Setting, Integer> ports = new EnumMap<>(Setting.class);
        if (node.isWorker()) {
            int offset = node.httpPort() - port - 1;
            WorkerOptions.sentinelPort(given(Setting.SENTINEL_PORT), hasProfile(), redisPort(1))
                    .ifPresent(first -> ports.put(Setting.SENTINEL_PORT, first + offset));
            given(Setting.REPLICA_PORT)
                    .filter(first -> first.matches("\\d+"))
                    .ifPresent(first -> ports.put(Setting.REPLICA_PORT, Integer.parseInt(first) + offset));
            Settings.port(setting(Setting.CLUSTER_PORT))
                    .ifPresent(first -> ports.put(Setting.CLUSTER_PORT, first + offset));
        }
        return ports;
    }

    public boolean hasProfile() {
        return SettingType.isTrue(setting(Setting.REDIS_PROFILE));
    }

    private Optional<String> given(Setting setting) {
        return Optional.ofNullable(settings.get(setting.variable()));
    }

    /** Returns the value of one of the {@link #settings}, or its default. */
    public String setting(Setting setting) {
        return settings.getOrDefault(setting.variable(), setting.defaultValue());
    }

    public List<NodePlan> workerNodes() {
        return nodes().stream().filter(NodePlan::isWorker).toList();
    }

    public List<NodePlan> controllerNodes() {
        List<NodePlan> nodes = new ArrayList<>();
        for (int i = 0; i < controllers; i++) {
            int http = port + i * CONTROLLER_STEP;
            nodes.add(new NodePlan("c" + (i + 1), Role.CONTROLLER, http, http + PEER_PORT_OFFSET));
        }
        return nodes;
    }

    public Optional<NodePlan> node(String id) {
        return nodes().stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /** Returns the node's HTTP URL for clients on this machine. */
    public String http(NodePlan node) {
        return (secure ? "https://" : HTTP_SCHEME) + reachableHost() + ":" + node.httpPort();
    }

    /** Returns the node's Redis URL for clients on this machine, if it has a Redis port. */
    public Optional<String> redis(NodePlan node) {
        OptionalInt at = node.redisPort();
        return at.isEmpty()
                ? Optional.empty()
                : Optional.of((secure ? "rediss://" : "redis://") + reachableHost() + ":" + at.getAsInt());
    }

    public List<String> controllerAddresses() {
        return controllerNodes().stream().map(this::http).toList();
    }

    String host() {
        return setting(Setting.HOST);
    }

    public String reachableHost() {
        return Urls.reachable(host());
    }

    /** Returns the host names that clients may use, which the certificates must cover. */
    List<String> hostNames() {
        String others = setting(Setting.ALLOWED_HOSTS) + "," + setting(Setting.ADVERTISE_REDIS);
        return Stream.concat(
                        Stream.of("localhost", "127.0.0.1", Urls.host(http(nodes().getFirst()))),
                        Stream.of(others.split(",")))
                .map(name -> name.strip().replaceAll("[\\[\\]]", ""))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the flags of a node: every stored setting that applies to its role, plus its ID, ports and paths. */
    public Map<Setting, String> flags(NodePlan node, Path dataDir) {
        EnumMap<Setting, String> flags = new EnumMap<>(Setting.class);
        settings.forEach((variable, value) -> Setting.forVariable(variable)
                .filter(setting -> setting.appliesTo(node.role()))
                .ifPresent(setting -> flags.put(setting, value)));
        flags.put(Setting.ID, node.id());
        flags.put(Setting.PORT, Integer.toString(node.httpPort()));
        flags.put(Setting.PEER_PORT, Integer.toString(node.peerPort()));
        flags.put(Setting.DATA_DIR, dataDir.toString());
        if (secure) {
            flags.put(Setting.TLS_DIR, NodeDirectory.tls(dataDir).toString());
        }
        if (node.isWorker()) {
            flags.put(Setting.ADDRESS, HTTP_SCHEME + reachableHost() + ":" + node.httpPort());
            flags.put(Setting.CONTROLLER_ADDRESSES, String.join(",", controllerAddresses()));
            flags.put(Setting.STORAGE, storage);
            flags.put(
                    Setting.REDIS_PORT,
                    node.redisPort().isPresent()
                            ? Integer.toString(node.redisPort().getAsInt())
                            : NodeOptions.NO_REDIS);
            discoveryPorts(node).forEach((setting, own) -> flags.put(setting, own.toString()));
            flags.remove(Setting.WRITE_QUORUM);
        } else {
            controllerFlags(flags);
        }
        return flags;
    }

    /**
     * An existing cluster may have been reconfigured, so REPLICAS and WRITE_QUORUM are passed only if set explicitly.
     */
    private void controllerFlags(Map<Setting, String> flags) {
        flags.put(Setting.WORKERS, Integer.toString(workers));
        flags.put(Setting.PARTITIONS, Integer.toString(partitions));
        if (!created) {
            flags.put(Setting.REPLICAS, Integer.toString(replicas));
            flags.put(Setting.WRITE_QUORUM, Integer.toString(writeQuorum));
        }
        if (controllers > 1) {
            flags.put(
                    Setting.CONTROLLERS,
                    controllerNodes().stream()
                            .map(node -> new ControllerGroup.Member(
                                    node.id(), reachableHost(), node.httpPort(), node.peerPort()))
                            .map(ControllerGroup.Member::format)
                            .collect(Collectors.joining(",")));
        }
    }
}
