package io.quorate.resp.discovery;

import java.util.Locale;

/** The kind of Redis server that a port imitates. */
public enum ServerMode {
    STANDALONE("REDIS_PORT"),
    /** Like {@link #STANDALONE}, but it always has the role that Sentinel reports for its worker. */
    REPLICA("REPLICA_PORT"),
    SENTINEL("SENTINEL_PORT"),
    CLUSTER("CLUSTER_PORT");

    private final String setting;

    ServerMode(String setting) {
        this.setting = setting;
    }

    /** The name of the setting with its port. */
    public String setting() {
        return setting;
    }

    public boolean isStandalone() {
        return this == STANDALONE || this == REPLICA;
    }

    /** The name in HELLO and INFO. */
    public String label() {
        return (isStandalone() ? STANDALONE : this).name().toLowerCase(Locale.ROOT);
    }
}
