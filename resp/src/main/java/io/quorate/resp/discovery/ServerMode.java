package io.quorate.resp.discovery;

import java.util.Locale;

/** The kind of Redis server that a port imitates. */
public enum ServerMode {
    STANDALONE,
    /** Like {@link #STANDALONE}, but it always has the role that Sentinel reports for its worker. */
    REPLICA,
    SENTINEL,
    CLUSTER;

    public boolean isStandalone() {
        return this == STANDALONE || this == REPLICA;
    }

    /** The name in HELLO and INFO. */
    public String label() {
        return (isStandalone() ? STANDALONE : this).name().toLowerCase(Locale.ROOT);
    }
}
