package io.quorate.core.cluster;

/**
 * A worker's advertised addresses.
 *
 * @param http the URL for clients, such as {@code http://127.0.0.1:8001}
 * @param peer the address for other nodes, such as {@code 127.0.0.1:9001}
 */
public record WorkerAddress(String http, String peer) {}
