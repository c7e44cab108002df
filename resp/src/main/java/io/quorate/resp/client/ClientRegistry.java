package io.quorate.resp.client;

import io.quorate.api.Bytes;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.function.FunctionStore;
import io.quorate.resp.pubsub.SentinelEvents;
import io.quorate.resp.scan.KeyCount;
import io.quorate.resp.scan.ScanQueue;
import io.quorate.resp.stats.CommandStats;
import io.quorate.resp.stats.ProcessUsage;
import io.quorate.resp.stats.SlowLog;
import java.math.BigInteger;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The clients of one loop and their shared state. Confined to that event loop. */
public final class ClientRegistry {
    /** The concurrent scans of all keys. Each buffers pages of all partitions. */
    private static final int MAX_LISTINGS = 4;

    /** The concurrent scans of one page, of which a leader admits as many. */
    private static final int MAX_PAGES = 16;

    public final ScanQueue listings = new ScanQueue(MAX_LISTINGS);
    public final ScanQueue pages = new ScanQueue(MAX_PAGES);

    private final Map<Long, ClientState> clients = new TreeMap<>();
    private final Map<ServerMode, KeyCount> keyCounts = new EnumMap<>(ServerMode.class);
    public final FunctionStore functions = new FunctionStore();
    public final String runId =
            new BigInteger(160, ThreadLocalRandom.current()).setBit(159).toString(16);
    public final ProcessUsage usage = new ProcessUsage();
    public final SlowLog slowLog = new SlowLog();
    private final LongSupplier clock;
    private final AtomicInteger blocked = new AtomicInteger();

    private final ConcurrentMap<Long, ClientState> ofAllLoops;

    /** Runs tasks on this registry's event loop. Thread-safe. */
    public final Executor loop;

    private final long idsAbove;
    private long opened;
    private CommandStats stats = new CommandStats();

    /**
     * @param clock times commands, in nanoseconds
     * @param idsAbove a random number, so that an ID does not name a client of another loop or worker too
     * @param ofAllLoops the clients of the worker process by ID, which its registries share
     * @param loop runs a task on this registry's event loop
     */
    public ClientRegistry(
            LongSupplier clock, long idsAbove, ConcurrentMap<Long, ClientState> ofAllLoops, Executor loop) {
        this.ofAllLoops = ofAllLoops;
        this.loop = loop;
        this.idsAbove = idsAbove;
        this.clock = clock;
    }

    public long nanos() {
        return clock.getAsLong();
    }

    /** Allocates a connection id. */
    public long next() {
        stats.connections++;
        return idsAbove + ++opened;
    }

    public void add(ClientState client) {
        clients.put(client.id, client);
        ofAllLoops.put(client.id, client);
    }

    public void remove(ClientState client) {
        clients.remove(client.id);
        ofAllLoops.remove(client.id);
        client.stopPushes();
        listings.disconnected(client.id);
        pages.disconnected(client.id);
    }

    public Collection<ClientState> all() {
        return clients.values();
    }

    public Optional<ClientState> find(long id) {
        return Optional.ofNullable(clients.get(id));
    }

    /** Whether any loop of the worker has the client. */
    public boolean exists(long id) {
        return ofAllLoops.containsKey(id);
    }

    public boolean isOnOtherLoop(long id) {
        return exists(id) && !clients.containsKey(id);
    }

    /** Runs an action on the loop of a client, at once if that is this one. Its argument is empty if the client is gone. */
    public void visit(long id, Consumer<Optional<ClientState>> action) {
        ClientState client = ofAllLoops.get(id);
        if (client == null || clients.containsKey(id)) {
            action.accept(find(id));
        } else {
            ClientRegistry owner = client.registry;
            owner.loop.execute(() -> action.accept(owner.find(id)));
        }
    }

    /** Runs a query on the loop of a client, and calls back on this one. The result is empty if there is no such client. */
    public <T> void ask(long id, Function<ClientState, T> query, Consumer<Optional<T>> callback) {
        if (!isOnOtherLoop(id)) {
            callback.accept(find(id).map(query));
            return;
        }
        visit(id, client -> {
            Optional<T> result = client.map(query);
            loop.execute(() -> callback.accept(result));
        });
    }

    /** The number of clients in a blocking command. Thread-safe. */
    public int blocked() {
        return blocked.get();
    }

    void adjustBlocked(int more) {
        blocked.addAndGet(more);
    }

    public CommandStats stats() {
        return stats;
    }

    public void resetStats() {
        stats = new CommandStats();
    }

    public KeyCount keyCount(ServerMode mode) {
        return keyCounts.computeIfAbsent(mode, _ -> new KeyCount(System::nanoTime));
    }

    /** Publishes an event to the subscribers on the Sentinel port. */
    public void announce(String channel, String message) {
        for (ClientState client : List.copyOf(all())) {
            if (client.settings.mode() == ServerMode.SENTINEL && client.isAdmitted()) {
                SentinelEvents.deliver(client.subscriber, Bytes.utf8(channel), Bytes.utf8(message));
            }
        }
    }
}
