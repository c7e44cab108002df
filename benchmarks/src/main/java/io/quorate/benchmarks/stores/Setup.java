package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.wire.Wait;
import java.util.List;
import java.util.Locale;

/** A store with its settings, as {@code --with} names it. */
public enum Setup {
    DURABLE("Quorate"),
    RELAXED("Quorate, relaxed"),
    MEMORY("Valkey, no persistence"),
    EVERYSEC("Valkey, everysec"),
    ALWAYS("Valkey, always"),
    WAITAOF("Valkey, WAITAOF"),
    HTTP("Quorate, HTTP"),
    KVROCKS("Kvrocks"),
    ETCD("etcd");

    /** The name in reports. */
    public final String title;

    Setup(String title) {
        this.title = title;
    }

    public boolean isQuorate() {
        return this == DURABLE || this == RELAXED || this == HTTP;
    }

    /** Whether it runs any load of a Redis client as it is. */
    public boolean servesAnyClient() {
        return compareTo(WAITAOF) < 0;
    }

    /** What a client must send after each write. */
    Wait acknowledgement() {
        return this == WAITAOF ? Wait.DISKS : Wait.NOTHING;
    }

    /** Starts the servers. Valkey has a replica for each further node, at most two. WAITAOF and etcd always have three. */
    public Store start(Workspace workspace, int nodes) {
        int replicas = Math.min(nodes - 1, RedisStore.REPLICAS);
        Store store = switch (this) {
            case DURABLE -> ServeStore.start(workspace, nodes);
            case RELAXED -> ServeStore.start(workspace, nodes, "--durability=relaxed");
            case HTTP -> ServeStore.start(workspace, nodes).overHttp();
            case MEMORY -> RedisStore.start(workspace, replicas, Wait.NOTHING, "appendonly no");
            case EVERYSEC -> RedisStore.start(workspace, replicas, Wait.NOTHING, "appendfsync everysec");
            case ALWAYS -> RedisStore.start(workspace, replicas, Wait.NOTHING);
            case WAITAOF -> RedisStore.start(workspace, RedisStore.REPLICAS, Wait.DISKS);
            case KVROCKS -> KvrocksStore.start(workspace, true);
            case ETCD -> EtcdStore.start(workspace);
        };
        // With everysec, a Valkey that has just started answers WAITAOF without a sync.
        workspace
                .syncLatency()
                .verify(store, List.of(DURABLE, RELAXED, ALWAYS, WAITAOF).contains(this));
        return store;
    }

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
