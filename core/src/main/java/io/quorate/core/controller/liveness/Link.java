package io.quorate.core.controller.liveness;

/** The state of the controller's connection to a worker. */
public enum Link {
    CONNECTED,
    /** The connection was lost, or could not be made. */
    DISCONNECTED,
    /** The connection was refused: nothing is listening. */
    REFUSED
}
