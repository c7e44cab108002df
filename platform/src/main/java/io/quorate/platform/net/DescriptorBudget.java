package io.quorate.platform.net;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides the file descriptors of a process, so that clients cannot take those without which a node must exit. The JVM, each
 * node, the connections between nodes and the stores have a reserve, and the clients of all ports share the rest. Thread-safe.
 */
public final class DescriptorBudget {
    private static final Logger LOG = LoggerFactory.getLogger(DescriptorBudget.class);

    public static final DescriptorBudget PROCESS = new DescriptorBudget(processLimit());

    /** The JVM keeps each jar open. */
    private static final int JVM_DESCRIPTORS = 128;

    /** For a node's event loops, ports, log, backups and snapshots. */
    private static final int NODE_DESCRIPTORS = 64;

    /** This part of the limit is for connections between nodes, and for those that are not admitted. */
    private static final int NETWORK_DIVISOR = 8;

    private static final int SURPLUS_DIVISOR = 32;

    /** RocksDB raises a lower limit to this. */
    private static final int MIN_STORE_FILES = 20;

    /** Lets an operator in, even if the limit is too low for the reserves. */
    private static final int MIN_CLIENTS = 16;

    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The limit of the process. */
    public final int limit;

    /** The connections beyond the limit that are still open, least recently used first. */
    private final SequencedSet<Channel> surplus = new LinkedHashSet<>();

    private int nodes = 1;
    private int clients;
    private long rejected;
    private long warnedNanos;

    DescriptorBudget(int limit) {
        this.limit = limit;
    }

    private static int processLimit() {
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : 0;
        return limit > 0 ? Math.clamp(limit, 1, Integer.MAX_VALUE) : Integer.MAX_VALUE;
    }

    /** Sets the number of nodes in this process, counting each loop, before they start. */
    public synchronized void divideAmong(int count) {
        nodes = count;
    }

    private int unreserved() {
        return limit - limit / NETWORK_DIVISOR - JVM_DESCRIPTORS - nodes * NODE_DESCRIPTORS;
    }

    /** The files that one store may keep open. Together, the stores get at most as many as the clients. */
    public synchronized int storeFiles() {
        return Math.max(MIN_STORE_FILES, unreserved() / 2 / Math.max(2, nodes));
    }

    public synchronized int maxClients() {
        return Math.max(MIN_CLIENTS, unreserved() - nodes * storeFiles());
    }

    /** The connections that may stay open beyond the limit, or before they have identified themselves as a peer. */
    public int maxSurplus() {
        return Math.max(1, limit / SURPLUS_DIVISOR);
    }

    public synchronized int clients() {
        return clients;
    }

    public synchronized long rejected() {
        return rejected;
    }

    /** Counts the connection as a client until it is closed. Returns false if there is no room. */
    public synchronized boolean tryAdmit(Channel connection) {
        if (clients >= maxClients()) {
            return false;
        }
        surplus.remove(connection);
        clients++;
        var _ = connection.closeFuture().addListener(_ -> released());
        return true;
    }

    private synchronized void released() {
        clients--;
    }

    /**
     * Records a connection that was not admitted. It stays open until newer ones displace it, so that it can complete a TLS
     * handshake and read its error, or turn out to be a health probe.
     */
    public synchronized void reject(Channel connection) {
        if (rejected++ == 0 || System.nanoTime() - warnedNanos > WARNING_INTERVAL_NANOS) {
            warnedNanos = System.nanoTime();
            LOG.warn(
                    "Refusing client connections: {} are open. {}",
                    clients,
                    clients >= maxClients()
                            ? "The limit of " + limit + " file descriptors allows no more; raise it (ulimit -n)."
                            : "Spread the clients over more workers, or raise REDIS_MAX_CLIENTS for those of Redis.");
        }
        surplus.add(connection);
        var _ = connection.closeFuture().addListener(_ -> closed(connection));
        if (surplus.size() > maxSurplus()) {
            // Closes below the handlers, which would wait for a client that does not read.
            Channel oldest = surplus.removeFirst();
            oldest.eventLoop().execute(() -> oldest.unsafe().close(oldest.voidPromise()));
        }
    }

    /** Makes a rejected connection the last to be displaced. */
    public synchronized void retain(Channel connection) {
        if (surplus.contains(connection)) {
            surplus.addLast(connection);
        }
    }

    private synchronized void closed(Channel connection) {
        surplus.remove(connection);
    }
}
