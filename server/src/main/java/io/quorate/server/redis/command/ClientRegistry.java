package io.quorate.server.redis.command;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** The clients of a worker and their shared state. Confined to the event loop. */
public final class ClientRegistry {
    /** The concurrent scans of all keys. Each buffers pages of all partitions. */
    private static final int MAX_LISTINGS = 4;

    /** The concurrent scans of one page, of which a leader admits as many. */
    private static final int MAX_PAGES = 16;

    private static final int ID_BITS_PER_LOOP = 40;

    final ScanQueue listings = new ScanQueue(MAX_LISTINGS);
    final ScanQueue pages = new ScanQueue(MAX_PAGES);

    private final Map<Long, ClientState> clients = new TreeMap<>();
    private final KeyCount keyCount = new KeyCount(System::nanoTime);
    private final SlowLog slowLog = new SlowLog();
    private final LongSupplier clock;
    private final AtomicInteger blocked = new AtomicInteger();

    private final long idsAbove;
    private long opened;
    private long commands;

    public ClientRegistry() {
        this(System::nanoTime);
    }

    /** @param clock times commands, in nanoseconds */
    public ClientRegistry(LongSupplier clock) {
        this(clock, 1);
    }

    /** Each loop of a worker has its own range of IDs, so that CLIENT UNBLOCK never finds the wrong client. */
    public ClientRegistry(LongSupplier clock, int loop) {
        this.idsAbove = (long) (loop - 1) << ID_BITS_PER_LOOP;
        this.clock = clock;
    }

    public long nanos() {
        return clock.getAsLong();
    }

    /** Allocates a connection id. */
    public long next() {
        return idsAbove + ++opened;
    }

    public void add(ClientState client) {
        clients.put(client.id(), client);
    }

    public void remove(ClientState client) {
        clients.remove(client.id());
        listings.disconnected(client);
        pages.disconnected(client);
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
