package io.quorate.node.wiring;

/** Why a controller or a worker has to stop. */
public sealed interface Failure {
    /** One line that tells the operator what happened and what to do. */
    String message();

    /** The controller has permanently rejected the worker. */
    record Rejected(String message) implements Failure {}

    /** The worker's data directory was restored from an older state. */
    record StaleDisk(String message) implements Failure {}

    /** An I/O error or a violated invariant. */
    record Fatal(String message) implements Failure {}
}
