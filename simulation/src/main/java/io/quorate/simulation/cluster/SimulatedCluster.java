package io.quorate.simulation.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RetainedConfiguration;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.replica.rules.Rules;
import io.quorate.simulation.machine.Requests;
import io.quorate.simulation.machine.SimulatedClock;
import io.quorate.simulation.machine.SimulatedNetwork;
import io.quorate.simulation.machine.StateKey;
import io.quorate.simulation.machine.Timeline;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** Workers and controllers that run the production core on simulated machines and a simulated network. */
public final class SimulatedCluster {

    private static final int MAX_ADDED_WORKERS = 2;
    private static final int MAX_ADDED_NODES = 4;

    public final Timeline time;
    public final SimulatedNetwork network;
    public final Requests requests;
    public final Topology topology;
    public final RunProfile profile;
    public final List<SimulatedWorker> workers = new ArrayList<>();
    public final SimulatedControllers controllers;
    /** Present if the cluster grows by itself. */
    public final Optional<SimulatedNodes> nodes;

    public final Releases releases;
    public final Coverage coverage = new Coverage();
    public final LongLockWaits longLockWaits;

    /** The entries that some worker had written, but not synced, when it lost power. */
    public final List<Entry> lostInPowerFailures = new ArrayList<>();

    private final long seed;
    private final boolean drift;
    private final Optional<InjectedBug> bug;
    private final Set<Feature> features = EnumSet.noneOf(Feature.class);
    /** The chunks of snapshots under short names, so that messages can carry them without encoding. */
    final Map<Bytes, Map<StateKey, Record>> chunks = new HashMap<>();

    private long faultFreeUntilNanos;
    private RedisConfig redisConfig = RedisConfig.NONE;
    long tasksHeldUntilNanos;
    private int zones;
    private boolean monitorsHealth;

    private Observer observer = new Observer() {};

    /** @param drift whether monotonic clocks run at different rates */
    public SimulatedCluster(
            long seed,
            Topology topology,
            boolean drift,
            Optional<InjectedBug> bug,
            Function<Timeline, RunProfile> profile) {
        this.seed = seed;
        this.topology = topology;
        this.drift = drift;
        this.bug = bug;
        this.time = new Timeline(seed);
        this.network = new SimulatedNetwork(time);
        this.requests = new Requests(time);
        this.longLockWaits = new LongLockWaits(
                time,
                topology.partitioning(),
                () -> workers.stream()
                        .flatMap(worker -> worker.core().stream())
                        .flatMap(core -> ReplicaInspector.all(core).stream()));
        this.profile = profile.apply(time);
        features.addAll(this.profile.features());
        for (int i = 1; i <= topology.workers(); i++) {
            workers.add(newWorker(i));
        }
        if (has(Feature.LOOPS)) {
            // The second loop of w1 may also fail by itself.
            workers.add(new SimulatedWorker("w1~2", this, new UUID(seed, workers.size() + 1)));
        }
        this.controllers = new SimulatedControllers(this);
        this.nodes = topology.grows() ? Optional.of(new SimulatedNodes(this)) : Optional.empty();
        Stream<String> processes = Stream.concat(workers.stream().map(worker -> worker.id), controllers.ids().stream());
        this.releases = new Releases(has(Feature.UPGRADE) ? processes : Stream.empty());
    }

    /** Lets the workers report their health. Call it before {@link #start}. */
    public void monitorHealth() {
        monitorsHealth = true;
    }

    public boolean monitorsHealth() {
        return monitorsHealth;
    }

    int loops(String worker) {
        return has(Feature.LOOPS) && LoopId.shareProcess(worker, "w1") ? 2 : 1;
    }

    public int processes() {
        return workers.size() - loops("w1") + 1;
    }

    /** Starts all nodes and reports their events to the listener. */
    public void start(Observer newObserver) {
        observer = newObserver;
        controllers.start();
        workers.forEach(SimulatedWorker::start);
    }

    private SimulatedWorker newWorker(int number) {
        SimulatedWorker worker = new SimulatedWorker("w" + number, this, new UUID(seed, number));
        if (drift) {
            worker.clock.drift(time.random.nextLong(-SimulatedClock.MAX_DRIFT_PPM, SimulatedClock.MAX_DRIFT_PPM + 1));
        }
        return worker;
    }

    /**
     * The size and settings of a cluster at the start of a run.
     *
     * @param grows whether it consists of the nodes of {@code quorate serve}
     */
    public record Topology(
            int workers,
            int controllers,
            int partitions,
            int replicas,
            int writeQuorum,
            Partitioner partitioner,
            boolean grows) {
        public Topology(int workers, int controllers, int partitions, int replicas, int writeQuorum) {
            this(workers, controllers, partitions, replicas, writeQuorum, Partitioner.SHA256, false);
        }

        public Partitioning partitioning() {
            return new Partitioning(partitions, partitioner);
        }

        private static final int MIN_WORKERS = 4;

        /** Derives a topology from a seed. */
        public static Topology of(long seed) {
            int replicas = 1 + (int) Math.floorMod(seed, 5L);
            int writeQuorum = 1 + (int) Math.floorMod(seed / 5, (long) replicas);
            int spare = (int) Math.floorMod(seed / 3, 3L);
            int controllers = Math.floorMod(seed, 2L) == 0 ? 1 : 3;
            Partitioner partitioner = Feature.CRC16.isOn(seed) ? Partitioner.CRC16 : Partitioner.SHA256;
            return new Topology(
                    Math.max(MIN_WORKERS, replicas + spare), controllers, 4, replicas, writeQuorum, partitioner, false);
        }

        /** Returns a single node, which others will join. */
        public static Topology ofFirstNode(long seed) {
            return new Topology(1, 1, 4, 1, 1, of(seed).partitioner(), true);
        }
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** Whether some clients use Redis commands that stay in one partition. */
    public boolean hasRedisClients() {
        return hasLargeEntries() || has(Feature.PIPELINES) || has(Feature.DOCUMENTS) || has(Feature.RELAXED);
    }

    /** Whether one entry can exceed the smallest limit on the backlog of a disk. */
    boolean hasLargeEntries() {
        return has(Feature.COLLECTIONS)
                || has(Feature.LONG_REQUESTS)
                || has(Feature.SEARCH)
                || has(Feature.LONG_KEYS)
                || has(Feature.REDELIVERY)
                || has(Feature.SIZE_LIMITS)
                || has(Feature.EXPORT_SNAPSHOTS)
                || has(Feature.READ_ONLY_DATABASES);
    }

    /** Changes the size limit of a database, at all workers at once. */
    public void limit(SizeLimit limit) {
        redisConfig = redisConfig.with(limit);
    }

    public RedisConfig redisConfig() {
        return redisConfig;
    }

    /** No long request ends before this time. */
    public void holdTasksUntil(long nanos) {
        tasksHeldUntilNanos = nanos;
    }

    /** Whether the outcome is a rejection that the small limits on the log explain. */
    public boolean isBackpressure(Outcome outcome, long sentNanos) {
        return outcome instanceof Outcome.NotApplied rejection
                && rejection.problem() == Problem.OVERLOADED
                && workers.stream().anyMatch(worker -> worker.hadBacklogSince(sentNanos));
    }

    /** Whether all faults have been repaired for a while, so that requests must succeed. */
    public boolean isFaultFree() {
        return time.nanos() < faultFreeUntilNanos;
    }

    public void faultFreeUntil(long nanos) {
        faultFreeUntilNanos = nanos;
    }

    Rules rules() {
        return bug.<Rules>map(BuggyRules::new).orElse(Rules.STANDARD);
    }

    ControllerRules controllerRules() {
        return new BuggyControllerRules(
                bug, topology.partitions(), topology.grows() ? FeatureLevel.CURRENT : FeatureLevel.OLDEST_PEER);
    }

    public boolean hasBug(InjectedBug candidate) {
        return bug.filter(candidate::equals).isPresent();
    }

    /** Whether recovery reads this log record. */
    boolean recovers(LogRecord record) {
        return !(record instanceof LogRecord.TermRaised) || !hasBug(InjectedBug.FORGET_TERM_AT_RESTART);
    }

    public Optional<SimulatedWorker> anyRunningWorker() {
        List<SimulatedWorker> up =
                workers.stream().filter(SimulatedWorker::isUp).toList();
        return up.isEmpty() ? Optional.empty() : Optional.of(time.any(up));
    }

    public SimulatedWorker worker(String id) {
        return workers.get(id.indexOf('~') < 0 ? Integer.parseInt(id.substring(1)) - 1 : topology.workers());
    }

    /** Adds a worker, unless the limit is reached. */
    public void join() {
        if (workers.size() < topology.workers() + (topology.grows() ? MAX_ADDED_NODES : MAX_ADDED_WORKERS)) {
            addWorker();
        }
    }

    public void addWorker() {
        SimulatedWorker worker = newWorker(workers.size() + 1);
        workers.add(worker);
        worker.start();
    }

    public UUID newDisk() {
        return new UUID(time.random.nextLong(), time.random.nextLong());
    }

    /**
     * Whether losing the worker's disk is within the fault model: each of its configurations has a write quorum above
     * 1, and all their members still have their disks. That includes the configurations that it is about to get.
     */
    public boolean mayLoseDisk(SimulatedWorker worker) {
        return !controllers.isStale()
                && nodes.map(all -> all.mayLoseDisk(worker)).orElse(true)
                && (topology.writeQuorum() > 1
                        || !controllers.committedState().partitions().isEmpty())
                && controllers.committedState().partitions().values().stream()
                        .allMatch(partition -> configurations(partition)
                                .filter(each -> each.contains(worker.member()))
                                .allMatch(each -> each.writeQuorum() > 1
                                        && each.members().stream().allMatch(this::hasDisk)));
    }

    private static Stream<Configuration> configurations(PartitionState partition) {
        return Stream.concat(
                Stream.of(partition.configuration()),
                partition.retained().stream().map(RetainedConfiguration::configuration));
    }

    private boolean hasDisk(Member member) {
        return worker(member.worker()).runsOn(member);
    }

    Observer observer() {
        return observer;
    }

    /** Assigns the workers to this many zones in turn. Call it before {@link #start}. */
    public void spreadOverZones(int count) {
        zones = count;
    }

    public String zone(String loop) {
        String worker = LoopId.processOf(loop).id();
        if (zones > 0) {
            return "zone-" + Integer.parseInt(worker.substring(1)) % zones;
        }
        return has(Feature.REGIONS) ? "region-" + worker.hashCode() % 2 + "/" + worker : "";
    }
}
