package io.quorate.core.replica.context;

import io.quorate.api.Partitioning;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Durabilities;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SteadyClock;
import io.quorate.core.key.Database;
import io.quorate.core.pacing.Pressure;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What every part of a worker may know and do: its identity, the time of the current input, what the controller has
 * told it, and the outputs of this event loop iteration. Only the holder of the {@link MutableContext} records inputs
 * and takes outputs.
 */
public abstract sealed class WorkerContext permits MutableContext {
    public final Member self;
    public final long incarnation;
    public final WorkerSettings settings;
    public final Rules rules;
    public final CommandEngine commands;
    public final LeaderCalls calls = new LeaderCalls();
    public final PendingReports reports = new PendingReports();

    final SteadyClock steady = new SteadyClock(LogClock.MAX_FOLLOWED_STEP_MILLIS);
    final List<Effect> effects = new ArrayList<>();
    BitSet touched = new BitSet();
    final BitSet touchedLater = new BitSet();
    long touchAtNanos = Long.MAX_VALUE;
    long wakeAtNanos = Long.MAX_VALUE;
    Now now = new Now(0, 0);
    int level = FeatureLevel.FIRST;
    ClusterMap map = ClusterMap.EMPTY;
    Optional<Partitioning> partitioning = Optional.empty();
    RedisEnvironment redis = RedisEnvironment.NONE;
    Optional<SearchEngine> search = Optional.empty();
    boolean isRegistered;
    Pressure pressure = Pressure.LIGHT;

    @Nullable Map<Integer, LogPosition> backedUp;

    private RoundId round = RoundId.NONE;
    private Durabilities durability = Durabilities.NONE;
    private final BitSet relaxedPartitions = new BitSet();
    private long lastLoad;
    private long lastTransfer;

    WorkerContext(Member self, long incarnation, WorkerSettings settings, Rules rules, CommandEngine commands) {
        this.self = self;
        this.incarnation = incarnation;
        this.settings = settings;
        this.rules = rules;
        this.commands = commands;
    }

    public Now now() {
        return now;
    }

    public long nanos() {
        return now.monotonicNanos();
    }

    /** The time by the worker's {@link SteadyClock}, in milliseconds. */
    long steadyMillis() {
        return now.wallMillis() - steady.steppedMillis();
    }

    /** The cluster's feature level as last reported by a controller, or the lowest possible. Nothing of a higher level may be written. */
    public int level() {
        return Math.max(level, FeatureLevel.OLDEST_PEER);
    }

    /** The latest partition map. */
    public ClusterMap map() {
        return map;
    }

    /** How the cluster maps keys to partitions; empty until this worker has a partition map. */
    public Optional<Partitioning> partitioning() {
        return partitioning;
    }

    public Pressure pressure() {
        return pressure;
    }

    public RedisEnvironment redis() {
        return redis;
    }

    /** Whether the partition has keys of a relaxed database. */
    public boolean hasRelaxed(int partition) {
        RedisConfig latest = redis.config();
        if (!latest.durability().equals(durability) && partitioning.isPresent()) {
            durability = latest.durability();
            relaxedPartitions.clear();
            Database.ALL.stream()
                    .filter(database -> latest.isRelaxed(database) && !database.isSharded())
                    .forEach(database -> relaxedPartitions.set(database.partition(partitioning.get())));
        }
        return relaxedPartitions.get(partition) || latest.isRelaxed(Database.SHARDED);
    }

    public Optional<SearchEngine> search() {
        return search;
    }

    /**
     * Whether a controller has registered this incarnation. Until then the disk may be stale, so the worker ignores
     * directives, replies to no leader and appends nothing to its log.
     */
    public boolean isRegistered() {
        return isRegistered;
    }

    /** The position up to which the backup covers each partition; null while no backup runs. */
    public @Nullable Map<Integer, LogPosition> backedUp() {
        return backedUp;
    }

    /** The latest backup round that this worker has heard of. */
    public RoundId round() {
        return round;
    }

    /** Call it before handling the message that carries the round. */
    public void observe(RoundId seen) {
        round = seen.isAfter(round) ? seen : round;
    }

    public long nextLoad() {
        return ++lastLoad;
    }

    public long nextTransfer() {
        return ++lastTransfer;
    }

    public void emit(Effect effect) {
        effects.add(effect);
    }

    /** Schedules a flush of the partition's leader for the end of this event loop iteration. */
    public void touch(int partition) {
        touched.set(partition);
    }

    /** Schedules such a flush for no later than that time. Unlike a tick, it costs the other partitions nothing. */
    public void touchBy(int partition, long nanos) {
        touchedLater.set(partition);
        touchAtNanos = Math.min(touchAtNanos, nanos);
    }

    /** Requests a tick no later than that time. */
    public void wakeBy(long nanos) {
        wakeAtNanos = Math.min(wakeAtNanos, nanos);
    }
}
