package io.quorate.node.config;

/** The roles of a node, and so the kind of process that a setting applies to. */
public enum Role {
    CONTROLLER,
    WORKER,
    /** {@code quorate up}, which passes each setting on to the nodes that it applies to. */
    CLUSTER,
    /** {@code quorate serve}, which is a controller and a worker. */
    NODE;

    public boolean hasController() {
        return this != WORKER;
    }

    public boolean hasWorker() {
        return this != CONTROLLER;
    }
}
