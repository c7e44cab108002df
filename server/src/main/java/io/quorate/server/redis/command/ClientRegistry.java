package io.quorate.server.redis.command;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** The clients of a worker and their shared state. Confined to the event loop. */
public final class ClientRegistry {
    /** The maximum number of concurrent cluster-wide scans. */
    static final int MAX_LISTINGS = 4;

    private final Map<Long, ClientState> clients = new TreeMap<>();
    private final KeyCount keyCount = new KeyCount(System::nanoTime);
    private final SlowLog slowLog;
    private final AtomicInteger blocked = new AtomicInteger();
    private int listings;
    private long opened;
    private long commands;

    public ClientRegistry() {
        this(System::nanoTime);
    }

    /** @param clock times commands, in nanoseconds */
    public ClientRegistry(LongSupplier clock) {
        this.slowLog = new SlowLog(clock);
    }

    /** Allocates a connection id. */
    public long next() {
        return ++opened;
    }

    public void add(ClientState client) {
        clients.put(client.id(), client);
    }

    public void remove(ClientState client) {
        clients.remove(client.id());
    }

    Collection<ClientState> all() {
        return clients.values();
    }

    Optional<ClientState> find(long id) {
        return Optional.ofNullable(clients.get(id));
    }

    /** The number of clients in a blocking command. Thread-safe. */
    public int blocked() {
        return blocked.get();
    }

    void adjustBlocked(int more) {
        blocked.addAndGet(more);
    }

    public void countCommand() {
        commands++;
    }

    /** Tries to admit a cluster-wide scan. On success, the caller must later call {@link #listingEnded}. */
    boolean beginListing() {
        if (listings >= MAX_LISTINGS) {
            return false;
        }
        listings++;
        return true;
    }

    void listingEnded() {
        listings--;
    }

    public SlowLog slowLog() {
        return slowLog;
    }

    KeyCount keyCount() {
        return keyCount;
    }

    long opened() {
        return opened;
    }

    long commands() {
        return commands;
    }
}
