package io.quorate.acceptance.torture.machine;

import java.util.List;

/** The network between the nodes of a run. */
public interface Network extends AutoCloseable {
    /** Returns the address on which a node listens. */
    String host(String id);

    /** Wraps a command so that it runs in the node's network. */
    List<String> inside(String id, List<String> command);

    /** Drops all packets from one node to another. */
    void cut(String from, String to);

    /** Drops the packets that arrive at a node and match an expression of nftables. */
    default void filter(String id, String match) {
        throw new IllegalStateException("Cannot filter the packets of " + id + " on this network.");
    }

    /** Drops a share of the packets between a node and the others, on arrival, because a sender would notice. */
    default void losePackets(String id, List<String> others, int percent) {
        String chance = " numgen random mod 100 < " + percent;
        others.stream().filter(other -> !other.equals(id)).forEach(other -> {
            filter(id, "ip saddr " + host(other) + chance);
            filter(other, "ip saddr " + host(id) + chance);
        });
    }

    /** Ends all network partitions and filters. */
    void heal();

    /** Releases the network's resources. All nodes must have exited. */
    @Override
    void close();
}
