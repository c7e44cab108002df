package io.quorate.core.cluster;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a worker advertises to Redis clients. An address has the form {@code host:port} or {@code [ipv6]:port}, and is
 * empty if the port is off. All loops of a process advertise the same. The component names are JSON member names.
 *
 * @param standalone the address of REDIS_PORT
 * @param sentinel the address of SENTINEL_PORT
 * @param cluster the address of CLUSTER_PORT
 * @param database the REDIS_DATABASE that the worker was started with, or else the cluster's
 */
public record RedisEndpoints(
        Optional<String> standalone, Optional<String> sentinel, Optional<String> cluster, int database) {
    /** A worker without Redis ports. */
    public static final RedisEndpoints NONE =
            new RedisEndpoints(Optional.empty(), Optional.empty(), Optional.empty(), 0);

    public RedisEndpoints withDatabase(int sharded) {
        return standalone.isEmpty() ? this : new RedisEndpoints(standalone, sentinel, cluster, sharded);
    }

    public Stream<String> addresses() {
        return Stream.of(standalone, sentinel, cluster).flatMap(Optional::stream);
    }
}
