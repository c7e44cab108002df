package io.quorate.core.message;

/**
 * A client request that a gateway forwards to the partition's leader.
 *
 * @param requestId identifies the request at the gateway
 * @param remainingMillis the time until the client's deadline
 * @param mapVersion the version of the partition map by which the request was routed
 */
public record ForwardedRequest(
        long requestId, int partition, long remainingMillis, long mapVersion, ClientRequest request) {}
