package io.quorate.node.redisconf;

import io.quorate.core.access.AccessRules;
import io.quorate.node.access.Authenticator;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.config.Hosts;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Line;
import io.quorate.node.config.Network;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.platform.failure.StartupException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the numbers and the address of the ports that Redis does not have: those for HTTP, for peers and for Sentinel.
 * Without a password, they stay on the loopback address unless the user asks for more, and nobody may reach them who cannot
 * reach Redis. A secret is not enough: it does not keep clients out.
 */
public final class OtherPorts {
    private static final int REDIS_PORT = 6_379;
    static final String LOOPBACK = "127.0.0.1";
    private static final String ALL_INTERFACES = "0.0.0.0";

    /** Leaves room for the peer ports of several event loops. */
    private static final int BLOCK_SIZE = 10;

    /** A prime, so that instances on 6379, 6479, 7379 and 16379 get different blocks. */
    private static final int BLOCKS = 97;

    private static final String REMEDY =
            "Set requirepass, and give all nodes the same --secret-file. To serve anyone on a trusted network without a"
                    + " password, set 'protected-mode no' and a 'bind' that includes the address instead.";

    private OtherPorts() {}

    /** Returns the default of HOST. */
    static String host(Settings settings, RedisConf config, List<DeclaredUser> users, boolean inImage)
            throws InvalidSettingsException {
        List<Integer> redisPorts = redisPorts(settings);
        List<String> bound = redisPorts.isEmpty() ? List.of() : settings.list(Setting.REDIS_BIND);
        String likeRedis = hostOf(bound);
        if (needsPassword(settings, users)) {
            return likeRedis;
        }
        if (redisPorts.isEmpty() && !httpPorts(settings).isEmpty() && !Hosts.isAlone(settings)) {
            throw config.line(Directive.UNIXSOCKET)
                    .orElseThrow()
                    .error(
                            "is the only way to Redis, but every local user could reach the data through the HTTP"
                                    + " ports that --join and --address open. Set requirepass, or accept that by adding 'http-port 8000'.");
        }
        // The image's default opens only Redis's port.
        String allowed = config.isYes(Directive.PROTECTED_MODE, true) ? LOOPBACK : likeRedis;
        boolean hasRemoteNodes = Hosts.remote(settings).isPresent();
        String host = settings.given(Setting.HOST).orElse(hasRemoteNodes ? allowed : LOOPBACK);
        boolean isWider = Authenticator.isExposed(host)
                ? !allowed.equals(ALL_INTERFACES) && (allowed.equals(LOOPBACK) || !bound.contains(host))
                : allowed.equals(LOOPBACK) && hasRemoteNodes;
        if (isWider) {
            throw exposure(config, likeRedis.equals(allowed), inImage);
        }
        return host;
    }

    private static InvalidSettingsException exposure(RedisConf config, boolean isByBind, boolean inImage) {
        String problem =
                "keeps other machines from Redis, but --host, --address or --join would let them reach the data"
                        + " through Quorate's other ports. " + REMEDY;
        Optional<Line> line = isByBind
                ? config.line(Directive.BIND).or(() -> config.line(Directive.PORT))
                : config.line(Directive.PROTECTED_MODE);
        return line.map(cause -> cause.error(problem))
                .orElseGet(() -> new InvalidSettingsException(
                        inImage
                                ? "By default, the image opens only Redis's port without a password, but --host, --address or --join would open Quorate's other ports too. "
                                        + REMEDY
                                : "Protected mode " + problem));
    }

    /** Returns a sentence if one of these ports is in use. Users of Redis have not chosen them, and would try --port. */
    public static String remedy(StartupException failure, NodeConfig node) {
        String message = String.valueOf(failure.getMessage());
        boolean isOther = IntStream.of(node.network().port(), node.network().peerPort())
                .anyMatch(port -> message.matches(".*[: ](%d|%d)\\b.*in use.*".formatted(port, port + 1)));
        return isOther ? " It is one of Quorate's HTTP and peer ports; move them with --http-port." : "";
    }

    private static List<Integer> redisPorts(Settings settings) {
        return Stream.of(Setting.REDIS_PORT, Setting.REDIS_TLS_PORT)
                .flatMap(port -> settings.port(port).stream().boxed())
                .toList();
    }

    /**
     * Returns the first port of each block that the node may use, or none if the user has chosen one. The order depends on
     * Redis's port, so that instances can share a machine.
     */
    static List<Integer> httpPorts(Settings settings) {
        if (settings.isGiven(Setting.PORT)
                || settings.given(Setting.ADDRESS).flatMap(Network::portOf).isPresent()) {
            return List.of();
        }
        List<Integer> redisPorts = redisPorts(settings);
        int block = redisPorts.isEmpty() ? 0 : redisPorts.getFirst() - REDIS_PORT;
        return Stream.iterate(block, next -> next + 1)
                .limit(BLOCKS)
                .map(each -> Network.DEFAULT_PORT + BLOCK_SIZE * Math.floorMod(each, BLOCKS))
                .filter(first -> redisPorts.stream()
                        .map(port -> port - port % BLOCK_SIZE)
                        .noneMatch(taken -> taken == (int) first || taken == first + Network.PEER_PORT_OFFSET))
                .toList();
    }

    /** Returns the widest of Redis's addresses. One that the machine may lack cannot be used. */
    private static String hostOf(List<String> bound) {
        if (bound.stream().anyMatch(address -> address.matches("-?(\\*|0\\.0\\.0\\.0)"))) {
            return ALL_INTERFACES;
        }
        return bound.stream()
                .filter(address -> !address.matches("-.*|::\\*?|::0") && Authenticator.isExposed(address))
                .findFirst()
                .orElse(LOOPBACK);
    }

    private static boolean needsPassword(Settings settings, List<DeclaredUser> users) {
        return users.stream()
                .filter(user -> user.name().equals(AccessRules.DEFAULT_USER))
                .findFirst()
                .map(user -> !user.acceptsAnyPassword())
                .orElse(settings.isTrue(Setting.REQUIRE_AUTH) || Users.hasOwnPassword(settings));
    }
}
