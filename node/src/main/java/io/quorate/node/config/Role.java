package io.quorate.node.config;

/** The kind of process that a setting applies to. */
public enum Role {
    CONTROLLER,
    WORKER,
    /** {@code quorate up}, which passes each setting on to the nodes that it applies to. */
    CLUSTER,
    /** {@code quorate serve}, which is a controller and a worker. */
    NODE
}
