package io.quorate.server.redis.discovery;

import java.util.Locale;

/** The kind of Redis server that a port imitates. */
public enum ServerMode {
    STANDALONE("REDIS_PORT"),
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

    /** The name in HELLO and INFO. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
