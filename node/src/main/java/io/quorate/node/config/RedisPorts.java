package io.quorate.node.config;

import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.platform.net.BindAddresses;
import io.quorate.platform.text.Urls;
import io.quorate.resp.discovery.ServerMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Where a worker serves the Redis protocol. An empty port is off.
 *
 * @param bind the entries of REDIS_BIND; empty for the host of the other ports
 * @param host where a client on this machine reaches the plaintext and the TLS port, as in a URL
 * @param discovery the ports at which clients discover the other workers; 0 for any free one
 * @param masters the database of each Sentinel master name, as the clients number it
 */
public record RedisPorts(
        OptionalInt plain,
        OptionalInt tls,
        List<String> bind,
        String host,
        Optional<Path> socket,
        int socketMode,
        Map<ServerMode, Integer> discovery,
        SequencedMap<String, Integer> masters,
        boolean sentinelAuth,
        String sentinelUser,
        RedisEndpoints advertised) {
    private static final int PORT_OFFSET = 1_000;

    /** The first worker of a cluster with the profile has Redis's standard port. */
    private static final int PROFILE_PORT_OFFSET = Network.DEFAULT_PORT + 1 - 6_379;

    /** The profile's Sentinel port is this much above the Redis port, as 26379 is above 6379, or below a high one. */
    private static final int SENTINEL_OFFSET = 20_000;

    private static final int HIGH_PORT = 45_000;

    private static final Map<ServerMode, Setting> DISCOVERY_SETTINGS = Map.of(
            ServerMode.SENTINEL, Setting.SENTINEL_PORT,
            ServerMode.REPLICA, Setting.REPLICA_PORT,
            ServerMode.CLUSTER, Setting.CLUSTER_PORT);

    static RedisPorts of(Settings settings, Network network, boolean hasProfile) throws InvalidSettingsException {
        int usual = network.port() - (hasProfile ? PROFILE_PORT_OFFSET : PORT_OFFSET);
        OptionalInt plain = settings.isGiven(Setting.REDIS_PORT) || usual <= 0
                ? settings.port(Setting.REDIS_PORT)
                : OptionalInt.of(usual);
        OptionalInt tls = settings.port(Setting.REDIS_TLS_PORT);
        if (tls.isPresent() && !settings.isGiven(Setting.TLS_DIR) && !settings.isGiven(Setting.TLS_CERT_FILE)) {
            throw new InvalidSettingsException(
                    "REDIS_TLS_PORT is set, but the node has no certificate. Set TLS_DIR, or for 'serve' TLS_CERT_FILE.");
        }
        OptionalInt first = plain.isPresent() ? plain : tls;
        Map<ServerMode, Integer> discovery = discovery(settings, first, hasProfile);
        List<String> bind = settings.list(Setting.REDIS_BIND);
        SequencedMap<String, Integer> masters = new LinkedHashMap<>();
        settings.list(Setting.SENTINEL_MASTERS)
                .forEach(entry -> masters.put(SettingType.masterName(entry), SettingType.masterDatabase(entry)));
        return new RedisPorts(
                plain,
                tls,
                bind,
                boundHost(bind, network, Urls.reachable(network.host())),
                settings.path(Setting.REDIS_SOCKET),
                Integer.parseInt(settings.text(Setting.REDIS_SOCKET_MODE), 8),
                discovery,
                masters,
                settings.isTrue(Setting.SENTINEL_AUTH),
                settings.text(Setting.SENTINEL_USER),
                first.isEmpty() ? RedisEndpoints.NONE : advertised(settings, network, first.getAsInt(), discovery));
    }

    private static Map<ServerMode, Integer> discovery(Settings settings, OptionalInt first, boolean hasProfile)
            throws InvalidSettingsException {
        Map<ServerMode, Integer> ports = new EnumMap<>(ServerMode.class);
        DISCOVERY_SETTINGS.forEach((mode, setting) -> settings.port(setting).ifPresent(port -> ports.put(mode, port)));
        if (hasProfile && !settings.isGiven(Setting.SENTINEL_PORT)) {
            first.ifPresent(port ->
                    ports.put(ServerMode.SENTINEL, port + (port < HIGH_PORT ? SENTINEL_OFFSET : -SENTINEL_OFFSET)));
        }
        // Clients could not reach just any port through a translation.
        boolean isTranslated = SettingType.hasPort(settings.text(Setting.ADVERTISE_REDIS));
        if (!ports.containsKey(ServerMode.SENTINEL)) {
            ports.remove(ServerMode.REPLICA);
        } else if (settings.lowerCase(Setting.REPLICA_PORT).equals("any") && !isTranslated) {
            ports.put(ServerMode.REPLICA, 0);
        }
        if (first.isEmpty() && !ports.isEmpty()) {
            throw new InvalidSettingsException(
                    (ports.containsKey(ServerMode.SENTINEL) ? Setting.SENTINEL_PORT : Setting.CLUSTER_PORT)
                            + " is set, but REDIS_PORT is off. Set REDIS_PORT too.");
        }
        return Map.copyOf(ports);
    }

    private static RedisEndpoints advertised(
            Settings settings, Network network, int first, Map<ServerMode, Integer> discovery) {
        Optional<String> given = settings.given(Setting.ADVERTISE_REDIS);
        String host = given.map(SettingType::hostOf)
                .or(() -> network.address().map(Urls::host))
                .orElse(SettingType.hostOf(network.peerAddress()));
        return new RedisEndpoints(
                Optional.of(withPort(given.orElse(boundHost(settings.list(Setting.REDIS_BIND), network, host)), first)),
                Optional.ofNullable(discovery.get(ServerMode.SENTINEL))
                        .map(port -> withPort(
                                settings.given(Setting.ADVERTISE_SENTINEL).orElse(host), port)),
                Optional.ofNullable(discovery.get(ServerMode.CLUSTER))
                        .map(port -> withPort(
                                settings.given(Setting.ADVERTISE_CLUSTER).orElse(host), port)),
                settings.number(Setting.REDIS_DATABASE));
    }

    private static String withPort(String endpoint, int port) {
        return SettingType.hasPort(endpoint) ? endpoint : endpoint + ":" + port;
    }

    /** Returns the usual host, unless REDIS_BIND keeps the Redis port from it. */
    private static String boundHost(List<String> bind, Network network, String usual) {
        List<String> hosts = bind.stream().map(BindAddresses::host).toList();
        return hosts.isEmpty() || Stream.of("0.0.0.0", network.host(), usual).anyMatch(hosts::contains)
                ? usual
                : Urls.reachable(hosts.getFirst());
    }

    /** The plaintext port, or else the TLS port. */
    public OptionalInt first() {
        return plain.isPresent() ? plain : tls;
    }

    /** The host and the {@link #first} port. */
    public Optional<String> address() {
        return first().stream().mapToObj(port -> host + ":" + port).findFirst();
    }

    /** Returns a URL for each way in which ordinary clients can connect. */
    public List<String> urls() {
        List<String> urls = new ArrayList<>();
        plain.ifPresent(port -> urls.add("redis://" + host + ":" + port));
        tls.ifPresent(port -> urls.add("rediss://" + host + ":" + port));
        socket.ifPresent(path -> urls.add("unix://" + path.toAbsolutePath()));
        return urls;
    }

    /** Returns each port that has a fixed number, by the setting that chooses it. */
    public Map<Setting, Integer> numbers() {
        Map<Setting, Integer> numbers = new EnumMap<>(Setting.class);
        plain.ifPresent(port -> numbers.put(Setting.REDIS_PORT, port));
        tls.ifPresent(port -> numbers.put(Setting.REDIS_TLS_PORT, port));
        DISCOVERY_SETTINGS.forEach((mode, setting) -> numbers.put(setting, discovery.getOrDefault(mode, 0)));
        numbers.values().removeIf(port -> port == 0);
        return numbers;
    }
}
