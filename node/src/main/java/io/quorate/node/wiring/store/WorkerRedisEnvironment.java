package io.quorate.node.wiring.store;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Permissions;
import io.quorate.core.activity.Refusal;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.log.Space;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.node.wiring.Clock;
import io.quorate.node.wiring.Release;
import io.quorate.platform.heap.HeapLimits;
import io.quorate.resp.ServerCalls;
import io.quorate.resp.execution.SharedState;
import io.quorate.resp.execution.SnapshotLink;
import io.quorate.resp.peers.SharedCursors.Position;
import io.quorate.resp.stats.KeyUses;
import io.quorate.resp.stats.RefusalLog;
import io.quorate.storage.store.json.JsonStore;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Gives a worker's leaders its scripts, subscription counts, access rules and a fast path to its store. Confined to the
 * event loop.
 */
public final class WorkerRedisEnvironment implements RedisEnvironment {

    final SharedState shared;
    private final KeyValueStore store;
    private final AccessService access;
    private final WorkerRedisConfig config;
    private final ServerCalls serverCalls;
    private final SnapshotLink snapshots;
    private final long maxMessageBytes;
    private final KeyUses uses = new KeyUses();
    private final long originNanos = Clock.SYSTEM.now().monotonicNanos();

    public WorkerRedisEnvironment(
            KeyValueStore store,
            AccessService access,
            SharedState shared,
            WorkerRedisConfig config,
            Supplier<ClusterMap> map,
            SnapshotLink snapshots,
            long maxMessageBytes) {
        this.snapshots = snapshots;
        this.maxMessageBytes = maxMessageBytes;
        this.config = config;
        this.serverCalls =
                new ServerCalls(shared.subscriptions().counts, map, config::current, Release.SOFTWARE.version());
        this.shared = shared;
        this.store = store;
        this.access = access;
        shared.keyspace().cache = store::cacheUsage;
    }

    @Override
    public Optional<Arguments> rewritten(Arguments call) {
        return shared.rewrites().apply(call, isLoading());
    }

    @Override
    public long subscribers(Bytes channel, boolean isShard) {
        return shared.subscriptions().counts.countReceivers(channel, isShard);
    }

    @Override
    public Optional<ScriptEngine.Program> program(RedisBatch.Script script) {
        ScriptEngine scripts = shared.scripts().engine;
        Optional<ScriptEngine.Program> cached = scripts.find(script.sha1());
        try {
            return cached.isPresent() || script.source().isEmpty()
                    ? cached
                    : Optional.of(scripts.load(script.source().get()));
        } catch (CommandException doesNotCompile) {
            return Optional.empty();
        }
    }

    @Override
    public long lastSaveSeconds() {
        return snapshots.status().lastSave().getEpochSecond();
    }

    @Override
    public boolean allowsFlush() {
        return config.current().allowFlush() || isLoading();
    }

    @Override
    public boolean isLoading() {
        return access.gate().isLoading();
    }

    /** Redis's files are moved aside after their load, so it is durable in every database. */
    @Override
    public RedisConfig config() {
        return isLoading() ? RedisConfig.NONE : config.current();
    }

    @Override
    public List<SizeLimit> sizeLimits() {
        return isLoading() ? List.of() : config.sizeLimits();
    }

    @Override
    public boolean isCounting(int partition) {
        return store.isCounting(partition);
    }

    @Override
    public void evicted(long keys) {
        shared.keyspace().evicted(keys);
    }

    @Override
    public Optional<ServerReply> serve(Arguments command, Permissions permissions) {
        return serverCalls.serve(command, permissions);
    }

    @Override
    public Optional<Bytes> scanPosition(Database database, long cursor) {
        return shared.cursors().find(database, cursor).map(Position::from);
    }

    @Override
    public Optional<Long> scanCursor(Database database, long previous, Optional<Bytes> next) {
        return Optional.of(shared.cursors()
                .advance(database, previous, next.map(key -> new Position(0, key, (short) 0))));
    }

    @Override
    public Permissions permissions(String user) {
        return access.of(caller(user));
    }

    @Override
    public void denied(String user, String command) {
        access.deny(caller(user), command);
        Refusal.Reason reason = command.contains(" ") ? Refusal.Reason.KEY : Refusal.Reason.COMMAND;
        String detail = RefusalLog.shortened(reason == Refusal.Reason.KEY ? command : command.toLowerCase(Locale.ROOT));
        String name = user.isEmpty() ? AccessRules.DEFAULT_USER : user;
        // A leader does not know the client.
        shared.refusals().add(new RefusalLog.Subject(reason, "EVAL", detail, Optional.empty(), "lua", name, ""), "");
    }

    @Override
    public void used(Bytes storedKey, long nowNanos) {
        uses.add(storedKey, second(nowNanos));
    }

    @Override
    public void startedLeading(long nowNanos) {
        uses.restart(second(nowNanos));
    }

    /** Thread-safe. */
    @Override
    public KeyUse useOf(Bytes storedKey) {
        return uses.of(storedKey, second(Clock.SYSTEM.now().monotonicNanos()));
    }

    private int second(long nowNanos) {
        return (int) Math.max(0, (nowNanos - originNanos) / 1_000_000_000);
    }

    @Override
    public void lookedUp(long hits, long misses) {
        shared.keyspace().lookedUp(hits, misses);
    }

    @Override
    public void expired(long keys, long fields) {
        shared.keyspace().expired(keys, fields);
    }

    @Override
    public void changed(int keys) {
        shared.keyspace().changes.add(keys);
    }

    @Override
    public void reclaimed(long pages) {
        shared.keyspace().reclaimedPages.add(pages);
    }

    @Override
    public void budgetExceeded() {
        shared.keyspace().budgetsExceeded.increment();
    }

    @Override
    public void partitionLocked() {
        shared.keyspace().partitionLocks.increment();
    }

    @Override
    public int randomSeed() {
        return ThreadLocalRandom.current().nextInt();
    }

    private static Caller caller(String user) {
        return user.isEmpty() ? Caller.ANONYMOUS : Caller.delegated(user, "");
    }

    @Override
    public boolean acceptsCollections() {
        return !(store instanceof JsonStore);
    }

    @Override
    public int chunkStringsAboveBytes() {
        return acceptsCollections() ? config.chunkStringsAboveBytes() : Limits.MAX_VALUE_BYTES;
    }

    @Override
    public int maxArgumentBytes() {
        return HeapLimits.MAX_ARGUMENT_BYTES;
    }

    @Override
    public long maxMessageBytes() {
        return maxMessageBytes;
    }

    @Override
    public boolean storesPages(int partition) {
        try {
            return store.hasPages(partition);
        } catch (CorruptionException reportedByReads) {
            return true;
        }
    }

    @Override
    public boolean mayStore(int partition, Space space, Bytes key) {
        return readNow(partition, space, key)
                .map(stored -> stored.record().isPresent())
                .orElse(true);
    }

    @Override
    public void readOnly(int partition, List<Database> databases) {
        shared.migrations()
                .readOnly(partition, databases.stream().map(numbering()::number).toList());
    }

    @Override
    public Numbering numbering() {
        return config.current().numbering();
    }

    /**
     * Reads on the event loop while the store's caches have the data, which saves two context switches for each key.
     */
    @Override
    public Optional<Stored> readNow(int partition, Space space, Bytes key) {
        try {
            return store.readCached(partition, space, key);
        } catch (CorruptionException reportedByAsyncRead) {
            return Optional.empty();
        }
    }
}
