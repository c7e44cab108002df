package io.quorate.resp.discovery;

import io.quorate.core.cluster.ProcessId;

/**
 * One port of a worker process, as clients reach it.
 *
 * @param id 40 hexadecimal digits that identify the worker in its cluster
 */
public record Node(ProcessId process, String id, String host, int port) {
    /** Redis writes an IPv6 address without brackets here. */
    public String address() {
        return host + ":" + port;
    }
}
