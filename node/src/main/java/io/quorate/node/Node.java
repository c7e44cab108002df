package io.quorate.node;

import io.quorate.platform.failure.StartupException;

/** A controller or worker that can be started and stopped. Used by one thread at a time. */
public interface Node {
    String id();

    /** Starts the node and returns when it accepts connections. */
    void start() throws StartupException;

    /** Shuts the node down gracefully, with a timeout. Has no effect if it is not running. */
    void stop();

    boolean isRunning();
}
