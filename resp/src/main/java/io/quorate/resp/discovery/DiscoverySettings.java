package io.quorate.resp.discovery;

import io.quorate.core.key.Numbering;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What a worker offers to clients that keep their configuration for Redis.
 *
 * @param ports the ports besides the Redis port that are on; 0 for any free one
 * @param masters the number of the database of each master name
 * @param sentinelAuth whether the Sentinel port requires credentials while authentication is on
 * @param sentinelUser the user that a password alone authenticates on the Sentinel port
 */
public record DiscoverySettings(
        Map<ServerMode, Integer> ports,
        Map<String, Integer> masters,
        Supplier<Numbering> numbering,
        boolean sentinelAuth,
        String sentinelUser) {}
