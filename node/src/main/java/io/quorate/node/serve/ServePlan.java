package io.quorate.node.serve;

import io.quorate.node.NodeOptions;
import io.quorate.node.access.Authenticator;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.cluster.ClusterPlan;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.startup.NodeHome;
import io.quorate.platform.text.Urls;
import io.quorate.platform.tls.TlsOptions;
import io.quorate.transfer.load.RedisFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Derives the settings of a node's controller and worker from the user's. The ports are those of {@code quorate up}
 * with one worker.
 *
 * @param host the host that the node advertises, as in a URL
 * @param port the controller's HTTP port
 * @param advertisedPort the same as other nodes see it
 * @param redisFiles what a node that creates its cluster loads at its first start
 * @param users those of a Redis configuration. PASSWORD applies only if {@code default} is not among them.
 * @param otherPorts what a node that is alone takes in place of a {@code port} that another program has
 * @param savePoints the value of the directive {@code save}
 */
public record ServePlan(
        Settings settings,
        Path directory,
        String host,
        int port,
        int advertisedPort,
        RedisFiles redisFiles,
        List<DeclaredUser> users,
        List<Integer> otherPorts,
        TlsOptions tls,
        String savePoints) {
    private static final long MIN_LOG_BYTES = 64L << 20;

    /** @param defaultDirectory the data directory unless DATA_DIR is set */
    public static ServePlan of(Settings given, Path defaultDirectory) throws InvalidSettingsException {
        Settings settings = given.with(Map.of(Setting.HOST, NodeAddress.bindHost(given)));
        int ofAddress = settings.given(Setting.ADDRESS)
                .map(address -> Urls.components(address).getPort())
                .orElse(-1);
        int port = settings.givenNumber(Setting.PORT).orElse(ofAddress > 0 ? ofAddress : ClusterPlan.DEFAULT_PORT);
        if (port > ClusterPlan.MAX_PORT) {
            throw new InvalidSettingsException("PORT is " + port + ", but it must be at most " + ClusterPlan.MAX_PORT
                    + ", because the node's other ports are above it.");
        }
        Path directory = settings.given(Setting.DATA_DIR).map(Path::of).orElse(defaultDirectory);
        return new ServePlan(
                settings,
                directory.toAbsolutePath().normalize(),
                NodeAddress.advertisedHost(settings, port),
                port,
                ofAddress > 0 ? ofAddress : port,
                RedisFiles.in(directory.toAbsolutePath().normalize()),
                List.of(),
                List.of(),
                TlsOptions.DEFAULT,
                "");
    }

    public ServePlan with(RedisFiles files) {
        return new ServePlan(
                settings, directory, host, port, advertisedPort, files, users, otherPorts, tls, savePoints);
    }

    public ServePlan with(TlsOptions options) {
        return new ServePlan(
                settings, directory, host, port, advertisedPort, redisFiles, users, otherPorts, options, savePoints);
    }

    public ServePlan withSavePoints(String points) {
        return new ServePlan(
                settings, directory, host, port, advertisedPort, redisFiles, users, otherPorts, tls, points);
    }

    public ServePlan withUsers(List<DeclaredUser> declared) {
        return new ServePlan(
                settings,
                directory,
                host,
                port,
                advertisedPort,
                redisFiles,
                List.copyOf(declared),
                otherPorts,
                tls,
                savePoints);
    }

    public ServePlan withOtherPorts(List<Integer> ports) {
        return new ServePlan(
                settings,
                directory,
                host,
                port,
                advertisedPort,
                redisFiles,
                users,
                List.copyOf(ports),
                tls,
                savePoints);
    }

    /** Whether Redis clients have only a Unix socket, and nothing asks for another port. Then the node uses no TCP. */
    public boolean hasNoPorts() {
        return !otherPorts.isEmpty()
                && Stream.of(Setting.REDIS_PORT, Setting.REDIS_TLS_PORT)
                        .allMatch(each -> settings.text(each).equalsIgnoreCase("off"))
                && seeds().isEmpty()
                && !settings.isGiven(Setting.ADDRESS)
                && !Authenticator.isExposed(settings.text(Setting.HOST));
    }

    /** Returns this plan, unless one of its HTTP and peer ports is in use and there are others. */
    ServePlan onFreePorts() {
        if (otherPorts.isEmpty() || hasNoPorts() || !seeds().isEmpty() || areFree(port)) {
            return this;
        }
        return otherPorts.stream()
                .filter(this::areFree)
                .findFirst()
                .map(free -> new ServePlan(
                        settings, directory, host, free, free, redisFiles, users, List.of(), tls, savePoints))
                .orElse(this);
    }

    private boolean areFree(int first) {
        int firstPeer = first + NodeOptions.PEER_PORT_OFFSET;
        for (int each : List.of(first, first + 1, firstPeer, firstPeer + 1)) {
            try (ServerSocket socket = new ServerSocket()) {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(settings.text(Setting.HOST), each));
            } catch (IOException inUse) {
                return false;
            }
        }
        return true;
    }

    /** The URL of the node's controller, which other nodes join. */
    public String address() {
        return "http://" + host + ":" + advertisedPort;
    }

    /** The URLs of JOIN. */
    List<String> seeds() {
        return NodeAddress.seeds(settings);
    }

    boolean isOwn(String url) {
        return Urls.reachable(Urls.host(url)).equalsIgnoreCase(host)
                && Urls.components(url).getPort() == advertisedPort;
    }

    int workerPeerPort() {
        return port + 1 + NodeOptions.PEER_PORT_OFFSET;
    }

    NodeHome home() {
        return new NodeHome(directory, redisFiles, settings.isGiven(Setting.DATA_DIR));
    }

    Settings controller(NodeIdentity node) {
        Map<Setting, String> derived = part(node.controllerId(), 0);
        derived.put(Setting.JOIN, node.isFounder() ? "no" : "yes");
        derived.put(Setting.WORKERS, "1");

        return settings.with(derived);
    }

    Settings worker(NodeIdentity node) {
        Map<Setting, String> derived = part(node.id(), 1);
        String own = "http://" + Urls.reachable(settings.text(Setting.HOST)) + ":" + port;
        List<String> controllers = Stream.of(List.of(own), node.controllers(), seeds())
                .flatMap(List::stream)
                .map(url -> isOwn(url) ? own : url)
                .distinct()
                .toList();
        derived.put(Setting.CONTROLLER_ADDRESSES, String.join(",", controllers));
        derived.put(Setting.WRITE_QUORUM, "");
        derived.putAll(diskLimits(settings, directory.toFile().getTotalSpace()));
        derived.put(Setting.REDIS_PROFILE, settings.given(Setting.REDIS_PROFILE).orElse("yes"));
        return settings.with(derived);
    }

    /** Returns smaller defaults for a small volume, which would otherwise count as full from the start. */
    static Map<Setting, String> diskLimits(Settings settings, long volumeBytes) {
        Map<Setting, String> limits = new EnumMap<>(Setting.class);
        Map.of(Setting.DISK_RESERVE, volumeBytes / 8, Setting.LOG_MAX_BYTES, Math.max(MIN_LOG_BYTES, volumeBytes / 4))
                .forEach((setting, bytes) -> {
                    if (volumeBytes > 0 && !settings.isGiven(setting) && bytes < settings.bytes(setting)) {
                        limits.put(setting, Long.toString(bytes));
                    }
                });
        return limits;
    }

    private Map<Setting, String> part(String id, int portOffset) {
        Map<Setting, String> derived = new EnumMap<>(Setting.class);
        derived.put(Setting.ID, id);
        derived.put(Setting.PORT, Integer.toString(port + portOffset));
        derived.put(Setting.ADDRESS, "http://" + host + ":" + (advertisedPort + portOffset));
        return derived;
    }
}
