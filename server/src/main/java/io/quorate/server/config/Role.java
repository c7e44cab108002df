package io.quorate.server.config;

/** The kind of process that a setting applies to. */
public enum Role {
    CONTROLLER("a controller"),
    WORKER("a worker"),
    /** {@code quorate up}, which passes each setting on to the nodes that it applies to. */
    CLUSTER("a cluster");

    private final String shown;

    Role(String shown) {
        this.shown = shown;
    }

    /** With its article, for a sentence. */
    public String shown() {
        return shown;
    }
}
