package io.quorate.resp.discovery;

import io.quorate.core.cluster.RedisConfig;
import java.util.Map;
import java.util.function.IntSupplier;

/**
 * What a worker offers to clients that keep their configuration for Redis.
 *
 * @param ports the ports besides the Redis port that are on; 0 for any free one
 * @param masters the database of each master name, as clients number it
 * @param database the database that is number 0 on the Redis port
 * @param sentinelAuth whether the Sentinel port requires credentials while authentication is on
 * @param sentinelUser the user that a password alone authenticates on the Sentinel port
 */
public record DiscoverySettings(
        Map<ServerMode, Integer> ports,
        Map<String, Integer> masters,
        IntSupplier database,
        boolean sentinelAuth,
        String sentinelUser) {
    /** Turns a client's database number into the stored one, or the reverse. */
    public int swapped(ServerMode mode, int number) {
        return mode.isStandalone() ? RedisConfig.swapped(number, database.getAsInt()) : number;
    }
}
