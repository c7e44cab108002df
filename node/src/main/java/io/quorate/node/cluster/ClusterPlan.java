package io.quorate.node.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Network;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.SettingType;
import io.quorate.node.config.Settings;
import io.quorate.platform.text.Urls;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

    private static final int CONTROLLER_STEP = 100;

    /** These settings give the port of the first worker, and the others have the following ones. */
    private static final Set<Setting> CONSECUTIVE_PORTS =
            Set.of(Setting.REDIS_PORT, Setting.SENTINEL_PORT, Setting.REPLICA_PORT, Setting.CLUSTER_PORT);

    public ClusterPlan {
        settings = java.util.Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    ClusterPlan asCreated() {
        return new ClusterPlan(
                controllers, workers, port, partitions, replicas, writeQuorum, storage, true, settings, secure);
    }

    /** Returns the IDs of all nodes, controllers first. */
    public List<String> ids() {
        return Stream.concat(controllerIds().stream(), workerIds().stream()).toList();
    }

    List<String> controllerIds() {
        return IntStream.rangeClosed(1, controllers)
                .mapToObj(number -> "c" + number)
                .toList();
    }

    public List<String> workerIds() {
        return IntStream.rangeClosed(1, workers)
                .mapToObj(number -> "w" + number)
                .toList();
    }

    static Role role(String id) {
        return id.startsWith("w") ? Role.WORKER : Role.CONTROLLER;
    }

    int httpPort(String id) {
        int number = Integer.parseInt(id.substring(1));
        return port + (role(id) == Role.WORKER ? number : (number - 1) * CONTROLLER_STEP);
    }

    public boolean hasProfile() {
        return SettingType.isTrue(setting(Setting.REDIS_PROFILE));
    }

    /** Returns the value of one of the {@link #settings}, or its default. */
    public String setting(Setting setting) {
        return settings.getOrDefault(setting.variable(), setting.defaultValue());
    }

    /** Returns the node's HTTP URL for clients on this machine. */
    public String http(String id) {
        return (secure ? "https://" : "http://") + reachableHost() + ":" + httpPort(id);
    }

    /** Returns the node's Redis URL for clients on this machine, if it has a Redis port. */
    public Optional<String> redis(NodeConfig node) {
        return node.worker()
                .redisPorts()
                .address()
                .filter(_ -> node.role().hasWorker())
                .map(address -> (secure ? "rediss://" : "redis://") + address);
    }

    public List<String> controllerAddresses() {
        return controllerIds().stream().map(this::http).toList();
    }

    public String reachableHost() {
        return Urls.reachable(setting(Setting.HOST));
    }

    /** Returns the host names that clients may use, which the certificates must cover. */
    List<String> hostNames() {
        String others = setting(Setting.ALLOWED_HOSTS) + "," + setting(Setting.ADVERTISE_REDIS);
        return Stream.concat(Stream.of("localhost", "127.0.0.1", reachableHost()), Stream.of(others.split(",")))
                .map(name -> name.strip().replaceAll("[\\[\\]]", ""))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns what the {@link #flags} mean to a node. */
    NodeConfig config(String id, Path dataDir) throws InvalidSettingsException {
        return NodeConfig.of(Settings.of(role(id), flags(id, dataDir)), false);
    }

    /** Returns the flags with which a user would start the node: every stored setting of its role, its ID and its places. */
    Map<Setting, String> flags(String id, Path dataDir) {
        EnumMap<Setting, String> flags = new EnumMap<>(Setting.class);
        settings.forEach((variable, value) -> Setting.forVariable(variable)
                .filter(setting -> setting.appliesTo(role(id)))
                .ifPresent(setting -> flags.put(setting, value)));
        flags.put(Setting.ID, id);
        flags.put(Setting.PORT, Integer.toString(httpPort(id)));
        flags.put(Setting.DATA_DIR, dataDir.toString());
        if (secure) {
            flags.put(Setting.TLS_DIR, NodeFiles.tls(dataDir).toString());
        }
        if (role(id) == Role.WORKER) {
            flags.put(Setting.ADDRESS, "http://" + reachableHost() + ":" + httpPort(id));
            flags.put(Setting.CONTROLLER_ADDRESSES, String.join(",", controllerAddresses()));
            flags.put(Setting.STORAGE, storage);
            flags.remove(Setting.WRITE_QUORUM);
            flags.replaceAll((setting, value) -> CONSECUTIVE_PORTS.contains(setting) && value.matches("\\d+")
                    ? Integer.toString(Integer.parseInt(value) + workerIds().indexOf(id))
                    : value);
        } else {
            controllerFlags(flags);
        }
        return flags;
    }

    /** Returns a setting of the first worker's port that leaves no room for the last worker's. */
    Optional<Setting> tooHighPort() {
        return CONSECUTIVE_PORTS.stream()
                .filter(each -> setting(each).matches("\\d+")
                        && Integer.parseInt(setting(each)) + workers - 1 > Network.MAX_PORT)
                .findFirst();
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
                    controllerIds().stream()
                            .map(id -> id + "@" + reachableHost() + ":" + httpPort(id) + ":"
                                    + (httpPort(id) + Network.PEER_PORT_OFFSET))
                            .collect(Collectors.joining(",")));
        }
    }
}
