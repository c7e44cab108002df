package io.quorate.benchmarks.stores;

import java.util.Locale;

/** A store and the access path through which it is measured. */
public enum Subject {
    QUORATE(StoreKind.QUORATE, "Quorate, any worker"),
    LEADER(StoreKind.QUORATE, "Quorate, direct to the leader"),
    HTTP(StoreKind.QUORATE, "Quorate over HTTP, any worker"),
    PROCESSES(StoreKind.PROCESSES, "Quorate, `up --processes`"),
    TUNED(StoreKind.TUNED, "Quorate, `up --processes`, default JVM inlining"),
    ETCD(StoreKind.ETCD, "etcd, any member"),
    REDIS(StoreKind.REDIS, "Redis"),
    REDIS_ASYNC(StoreKind.REDIS, "Redis, not waiting for replicas"),
    LARGE(StoreKind.QUORATE, "Quorate, values of 100 KB"),
    REDIS_LARGE(StoreKind.REDIS, "Redis, not waiting for replicas, values of 100 KB");

    private final StoreKind store;
    private final String title;

    Subject(StoreKind store, String title) {
        this.store = store;
        this.title = title;
    }

    public StoreKind store() {
        return store;
    }

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The name in reports. */
    public String title() {
        return title;
    }
}
