package io.quorate.server.redis.discovery;

import java.util.Map;

/**
 * What a worker offers to clients that keep their configuration for Redis.
 *
 * @param ports the Sentinel port and the cluster port, if they are on
 * @param masters the database of each master name, as clients number it
 * @param database the database that is number 0 on the Redis port
 * @param sentinelAuth whether the Sentinel port requires credentials while authentication is on
 * @param sentinelUser the user that a password alone authenticates on the Sentinel port
 */
public record DiscoverySettings(
        Map<ServerMode, Integer> ports,
        Map<String, Integer> masters,
        int database,
        boolean sentinelAuth,
        String sentinelUser) {
    /** Turns a client's database number into the stored one, or the reverse. */
    public int swapped(ServerMode mode, int number) {
        if (mode != ServerMode.STANDALONE || (number != 0 && number != database)) {
            return number;
        }
        return database - number;
    }
}
