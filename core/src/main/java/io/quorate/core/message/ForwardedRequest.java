package io.quorate.core.message;

/**
 * A client's request on its way from the worker that took it to the partition's leader.
 *
 * @param requestId identifies the request at the worker that forwards it
 * @param remainingMillis how long the client still waits
 * @param mapVersion the version of the map that named the leader
 */
public record ForwardedRequest(
        long requestId, int partition, long remainingMillis, long mapVersion, ClientRequest request) {}
