package io.quorate.benchmarks.stores;

import io.quorate.node.cluster.Signals.Signal;
import java.util.List;
import java.util.Optional;

/** A replicated store whose servers can be killed and paused. Servers are identified by their Redis ports. */
public interface FaultTarget extends AutoCloseable {

    String description();

    List<Integer> servers();

    /** Returns the ports of the sentinels from which clients learn the primary, if any. */
    List<Integer> sentinels();

    /** Returns the server that accepts the writes to database 1, or empty during a failover. */
    Optional<Integer> leader();

    void signal(int server, Signal signal);

    /** Starts a killed server with its data. */
    void restart(int server);

    /** Waits until every server replicates again. */
    void awaitHealthy();

    @Override
    void close();
}
