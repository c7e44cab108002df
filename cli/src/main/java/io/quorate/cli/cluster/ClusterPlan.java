package io.quorate.cli.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quorate.cli.node.NodeOptions;
import io.quorate.server.config.ControllerGroup;
import io.quorate.server.config.Role;
import io.quorate.server.config.Setting;
import io.quorate.server.text.Urls;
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
 * What the cluster of a folder consists of.
 *
 * @param controllers 1, 3 or 5; never changed
 * @param workers 1 to 99; as of the last start
 * @param port of the first controller; as of the last start
 * @param partitions PARTITIONS as it was created; never changed
 * @param replicas REPLICAS as it was created
 * @param writeQuorum WRITE_QUORUM as it was created
 * @param storage STORAGE; never changed
 * @param created whether the controllers have been seen to hold the cluster
 * @param settings further settings of the last start, by variable
 * @param secure whether the parts have certificates and talk TLS alone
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
    /** The most workers of one {@code up}: their ports lie between those of two controllers. */
    public static final int MAX_WORKERS = 99;

    /** The first controller's port unless told otherwise. */
    public static final int DEFAULT_PORT = 8_000;

    /** The greatest first port that leaves room for all others. */
    public static final int MAX_PORT = 64_000;

    private static final String HTTP_SCHEME = "http://";
    private static final int CONTROLLER_STEP = 100;
    private static final int PEER_PORT_OFFSET = 1_000;

    public ClusterPlan {
        settings = java.util.Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /** A copy that says that the controllers have created the cluster. */
    ClusterPlan asCreated() {
        return new ClusterPlan(
                controllers, workers, port, partitions, replicas, writeQuorum, storage, true, settings, secure);
    }

    /** All parts, controllers first. */
    public List<NodePlan> nodes() {
        List<NodePlan> nodes = new ArrayList<>(controllerNodes());
        for (int i = 1; i <= workers; i++) {
            nodes.add(new NodePlan("w" + i, Role.WORKER, port + i, port + PEER_PORT_OFFSET + i, redisPort(i)));
        }
        return nodes;
    }

    /** The first worker's is {@code REDIS_PORT}, the others follow it. */
    private OptionalInt redisPort(int worker) {
        OptionalInt first =
                NodeOptions.redisPort(Optional.ofNullable(settings.get(Setting.REDIS_PORT.variable())), port + 1);
        return first.isPresent() ? OptionalInt.of(first.getAsInt() + worker - 1) : first;
    }

    /** The controllers. */
    public List<NodePlan> controllerNodes() {
        List<NodePlan> nodes = new ArrayList<>();
        for (int i = 0; i < controllers; i++) {
            int http = port + i * CONTROLLER_STEP;
            nodes.add(new NodePlan("c" + (i + 1), Role.CONTROLLER, http, http + PEER_PORT_OFFSET));
        }
        return nodes;
    }

    /** The part with that id. */
    public Optional<NodePlan> node(String id) {
        return nodes().stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /** Where a part is reached from this machine. */
    public String http(NodePlan node) {
        return (secure ? "https://" : HTTP_SCHEME) + reachableHost() + ":" + node.httpPort();
    }

    /** Where Redis clients reach a part from this machine, if they do. */
    public Optional<String> redis(NodePlan node) {
        OptionalInt at = node.redisPort();
        return at.isEmpty()
                ? Optional.empty()
                : Optional.of((secure ? "rediss://" : "redis://") + reachableHost() + ":" + at.getAsInt());
    }

    /** The HTTP addresses of all controllers. */
    public List<String> controllerAddresses() {
        return controllerNodes().stream().map(this::http).toList();
    }

    String host() {
        return settings.getOrDefault(Setting.HOST.variable(), Setting.HOST.defaultValue());
    }

    private String reachableHost() {
        return NodeOptions.reachable(host());
    }

    /** The names under which clients come, which certificates have to have. */
    List<String> hostNames() {
        String others = settings.getOrDefault(Setting.ALLOWED_HOSTS.variable(), "");
        return Stream.concat(
                        Stream.of("localhost", "127.0.0.1", Urls.host(http(nodes().getFirst()))),
                        Stream.of(others.split(",")))
                .map(name -> name.strip().replaceAll("[\\[\\]]", ""))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** The settings that a part is started with. */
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
            flags.remove(Setting.WRITE_QUORUM);
        } else {
            controllerFlags(flags);
        }
        return flags;
    }

    /** An existing cluster's settings may have been changed since: only those that somebody gave are told again. */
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
