package io.quorate.acceptance.torture.machine;

import java.util.List;

/** The network between the nodes of a run. */
public interface Network extends AutoCloseable {
    /** Returns the address on which a node listens. */
    String host(String id);

    /** Wraps a command so that it runs in the node's network. */
    List<String> inside(String id, List<String> command);

    /** Whether network partitions are supported. */
    boolean supportsPartitions();

    /** Drops all packets from one node to another. */
    void cut(String from, String to);

    /** Ends all network partitions. */
    void heal();

    /** Releases the network's resources. All nodes must have exited. */
    @Override
    void close();
}
