package io.quorate.node;

import io.quorate.platform.failure.StartupException;

/** Follows the life of the node in a process. */
public interface Lifecycle {
    Lifecycle NONE = new Lifecycle() {};

    /** The node has its directory and its ports. An exception stops it. */
    default void started() throws StartupException {}

    /** The node serves clients. */
    default void ready() {}

    /** Returns the message of a failure in the terms of this command. */
    default String explain(String failure) {
        return failure;
    }

    /** The node has stopped, and the process is about to exit. */
    default void stopped() {}
}
