package io.quorate.core.cluster;

/**
 * A worker's advertised addresses.
 *
 * @param http the URL for clients, such as {@code http://127.0.0.1:8001}
 * @param peer the address for other nodes, such as {@code 127.0.0.1:9001}
 */
public record WorkerAddress(String http, String peer, RedisEndpoints redis) {
    public WorkerAddress(String http, String peer) {
        this(http, peer, RedisEndpoints.NONE);
    }

    public WorkerAddress withRedis(RedisEndpoints advertised) {
        return new WorkerAddress(http, peer, advertised);
    }

    /** Whether the addresses that identify a process are equal. The Redis endpoints are not among them. */
    public boolean isSameNode(WorkerAddress other) {
        return http.equals(other.http) && peer.equals(other.peer);
    }
}
