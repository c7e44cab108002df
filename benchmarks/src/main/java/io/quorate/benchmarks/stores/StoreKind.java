package io.quorate.benchmarks.stores;

/** The stores that are compared. */
public enum StoreKind {
    /** {@code quorate up} with its defaults: all nodes in one process. */
    QUORATE("`quorate up`"),
    /** {@code quorate up --processes} without further options. */
    PROCESSES("`quorate up --processes`"),
    /** Like {@link #PROCESSES}, with the JVM's default inlining limits instead of the launcher's. */
    TUNED("`quorate up --processes`, default JVM inlining"),
    ETCD("etcd"),
    REDIS("Redis");

    private final String title;

    StoreKind(String title) {
        this.title = title;
    }

    /** The name in reports. */
    public String title() {
        return title;
    }

    /** Whether each node is a separate process. Such stores are compared only with each other. */
    public boolean isMultiProcess() {
        return this == PROCESSES || this == TUNED;
    }

    boolean isQuorate() {
        return this != ETCD && this != REDIS;
    }

    /** Returns the default access path to this store. */
    public Subject subject() {
        return Subject.valueOf(name());
    }
}
