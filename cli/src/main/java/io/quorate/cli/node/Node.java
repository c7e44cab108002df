package io.quorate.cli.node;

import io.quorate.server.wiring.StartupException;

/** A controller or a worker that can be started and stopped; used by one thread at a time. */
public interface Node {
    String id();

    /** Starts the part and returns when it answers on its ports. */
    void start() throws StartupException;

    /** Stops it in order, within a bounded time; nothing happens when it does not run. */
    void stop();

    boolean isRunning();
}
