package io.quorate.node.config;

import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.node.access.Authenticator;
import io.quorate.transfer.load.RedisFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How a node with both roles finds its cluster, and what it brings to it.
 *
 * @param seeds the URLs of JOIN
 * @param mustCreate whether JOIN is {@code no}
 * @param startTimeoutMillis 0 for no limit
 * @param hasNoPorts whether Redis clients have only a Unix socket, and nothing asks for another port
 * @param otherPorts what a node that is alone takes in place of an HTTP port that another program has
 * @param redisFiles what a node that creates its cluster loads at its first start
 * @param savePoints the value of the directive {@code save}
 */
public record MemberConfig(
        List<String> seeds,
        boolean mustCreate,
        long startTimeoutMillis,
        boolean hasNoPorts,
        List<Integer> otherPorts,
        boolean isDirectoryChosen,
        RedisFiles redisFiles,
        boolean acceptsLoss,
        String savePoints,
        Parameters parameters) {
    /** Values of the Redis parameters that hold for the whole cluster. As a change, those that are absent stay as they are. */
    public record Parameters(
            Optional<Long> maxBytes,
            Optional<SizeLimit.Policy> policy,
            Optional<String> eventFlags,
            Optional<Durability> durability) {}

    static MemberConfig of(Settings settings, RedisServerConfig redis, Network network, Path directory) {
        List<String> seeds = Hosts.seeds(settings);
        boolean hasNoPorts = !redis.httpPorts().isEmpty()
                && settings.port(Setting.REDIS_PORT).isEmpty()
                && settings.port(Setting.REDIS_TLS_PORT).isEmpty()
                && Hosts.isAlone(settings)
                && !Authenticator.isExposed(network.host());
        return new MemberConfig(
                seeds,
                settings.given(Setting.JOIN).filter("no"::equalsIgnoreCase).isPresent(),
                settings.millis(Setting.START_TIMEOUT),
                hasNoPorts,
                hasNoPorts || !seeds.isEmpty() ? List.of() : redis.httpPorts(),
                settings.isGiven(Setting.DATA_DIR),
                redis.files().orElse(RedisFiles.in(directory)),
                settings.isTrue(Setting.ACCEPT_LOSS),
                redis.savePoints(),
                new Parameters(
                        settings.givenBytes(Setting.MAXMEMORY).map(SizeLimit::supported),
                        settings.given(Setting.MAXMEMORY_POLICY).flatMap(SizeLimit.Policy::parse),
                        settings.given(Setting.NOTIFY_KEYSPACE_EVENTS).flatMap(KeyspaceEvents::parse),
                        settings.given(Setting.DURABILITY).flatMap(Durability::parse)));
    }
}
