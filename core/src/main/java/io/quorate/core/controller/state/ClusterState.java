package io.quorate.core.controller.state;

import io.quorate.core.access.AccessRules;
import io.quorate.core.backup.BackupState;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Incarnation;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.controller.state.MetadataRecord.AccessChanged;
import io.quorate.core.controller.state.MetadataRecord.ClusterCreated;
import io.quorate.core.controller.state.MetadataRecord.LeadersElected;
import io.quorate.core.controller.state.MetadataRecord.LeadersEstablished;
import io.quorate.core.controller.state.MetadataRecord.LearnersChanged;
import io.quorate.core.controller.state.MetadataRecord.LevelRaised;
import io.quorate.core.controller.state.MetadataRecord.Salvaged;
import io.quorate.core.controller.state.MetadataRecord.SettingsChanged;
import io.quorate.core.controller.state.MetadataRecord.TermsStarted;
import io.quorate.core.controller.state.MetadataRecord.WorkerRegistered;
import io.quorate.core.controller.state.MetadataRecord.WorkersDrained;
import io.quorate.core.controller.state.MetadataRecord.WorkersForgotten;
import io.quorate.core.controller.state.StateChanges.Part;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The controllers' replicated state machine. Controllers that have applied the same commands have the same state.
 *
 * <p>{@link #apply} validates every record against the current state, regardless of which controller proposed it, so a
 * record that was based on an outdated state has no effect. Not thread-safe.
 */
public final class ClusterState {
    /** Only this many of the most recent salvages of each kind are retained. */
    static final int MAX_SALVAGES_PER_KIND = 8;

    /** The incarnation recorded for an abandoned disk. None is later, so the disk can never register again. */
    private static final long ABANDONED = Long.MAX_VALUE;

    // MetadataLayouts sets these when it decodes a snapshot.
    Optional<UUID> cluster = Optional.empty();
    Optional<ClusterSettings> settings = Optional.empty();
    SortedMap<String, RegisteredWorker> workers = new TreeMap<>();
    SortedMap<Member, Long> incarnations = new TreeMap<>();
    SortedMap<Member, Watermark> watermarks = new TreeMap<>();
    SortedMap<Integer, PartitionState> partitions = new TreeMap<>();
    SortedMap<String, RedisEndpoints> redis = new TreeMap<>();
    long mapVersion;
    int level = FeatureLevel.FIRST;
    AccessRules access = AccessRules.NONE;
    SortedSet<String> drained = new TreeSet<>();
    List<SalvageRecord> salvages = List.of();
    BackupState backup = BackupState.NONE;
    RedisConfig redisConfig = RedisConfig.NONE;
    Optional<Growth> growth = Optional.empty();

    public void replaceWith(ClusterState other) {
        cluster = other.cluster;
        settings = other.settings;
        workers = new TreeMap<>(other.workers);
        incarnations = new TreeMap<>(other.incarnations);
        watermarks = new TreeMap<>(other.watermarks);
        partitions = new TreeMap<>(other.partitions);
        redis = new TreeMap<>(other.redis);
        mapVersion = other.mapVersion;
        level = other.level;
        access = other.access;
        drained = new TreeSet<>(other.drained);
        salvages = other.salvages;
        backup = other.backup;
        redisConfig = other.redisConfig;
        growth = other.growth;
    }

    /** Returns the cluster's UUID, or empty before the cluster is created. */
    public Optional<UUID> cluster() {
        return cluster;
    }

    /** Returns the cluster's settings, or empty before the cluster is created. */
    public Optional<ClusterSettings> settings() {
        return settings;
    }

    /** Returns the registered workers by ID. */
    public SortedMap<String, RegisteredWorker> workers() {
        return Collections.unmodifiableSortedMap(workers);
    }

    /** Replaces the ID of each process with those of its registered loops, and keeps any other ID. */
    public List<String> loopsOf(List<String> ids) {
        return ids.stream()
                .flatMap(id -> {
                    List<String> loops = workers.keySet().stream()
                            .filter(worker -> LoopId.processOf(worker).id().equals(id))
                            .toList();
                    return loops.isEmpty() ? Stream.of(id) : loops.stream();
                })
                .distinct()
                .toList();
    }

    /** Whether some partition needs this loop or, given the ID of a process, any of its loops. */
    public boolean needsAnyLoop(String id) {
        return loopsOf(List.of(id)).stream().anyMatch(this::needs);
    }

    public SortedMap<String, WorkerAddress> addresses() {
        SortedMap<String, WorkerAddress> addresses = new TreeMap<>();
        workers.forEach((id, worker) -> addresses.put(id, worker.address().withRedis(redisOf(id))));
        return addresses;
    }

    public RedisEndpoints redisOf(String worker) {
        return redis.getOrDefault(worker, RedisEndpoints.NONE);
    }

    /** Whether the number is that of one of the cluster's partitions. */
    public boolean isPartition(int number) {
        return number >= 0 && number < settings.map(ClusterSettings::partitions).orElse(0);
    }

    public Optional<RegisteredWorker> worker(String id) {
        return Optional.ofNullable(workers.get(id));
    }

    /** Returns the highest incarnation registered from this disk, or 0 if there is none. */
    public long incarnationOf(Member member) {
        return incarnations.getOrDefault(member, 0L);
    }

    /** Returns the highest watermark recorded for this disk. */
    public Watermark watermarkOf(Member member) {
        return watermarks.getOrDefault(member, Watermark.NONE);
    }

    /** Returns the partition's state, or empty before its first configuration. */
    public Optional<PartitionState> partition(int partition) {
        return Optional.ofNullable(partitions.get(partition));
    }

    /** Returns the partitions that have a configuration, by number. */
    public SortedMap<Integer, PartitionState> partitions() {
        return Collections.unmodifiableSortedMap(partitions);
    }

    /** Returns those of the selected partitions that have a configuration. */
    public Stream<PartitionState> partitions(BitSet numbers) {
        return numbers.stream().mapToObj(this::partition).flatMap(Optional::stream);
    }

    /** Increases with every command that changes the partition map. */
    public long mapVersion() {
        return mapVersion;
    }

    /** Returns the cluster's feature level, which never decreases. */
    public int level() {
        return level;
    }

    public AccessRules access() {
        return access;
    }

    public RedisConfig redisConfig() {
        return redisConfig;
    }

    /** Present if a node of {@code quorate serve} has created the cluster. */
    public Optional<Growth> growth() {
        return growth;
    }

    public BackupState backup() {
        return backup;
    }

    /** Returns the workers whose replicas are being, or have been, moved away. */
    public SortedSet<String> drained() {
        return Collections.unmodifiableSortedSet(drained);
    }

    /** Returns the recent salvages, oldest first. */
    public List<SalvageRecord> salvages() {
        return salvages;
    }

    /** Whether a salvage abandoned this disk, so that its data may conflict with later writes. */
    public boolean isAbandoned(Member member) {
        return !salvages.isEmpty() && incarnationOf(member) == ABANDONED;
    }

    /** Whether any partition has, or is about to have, a replica on the worker. */
    public boolean needs(String worker) {
        return partitions.values().stream()
                .flatMap(partition -> partition.allMembers().stream())
                .anyMatch(member -> member.worker().equals(worker));
    }

    /**
     * Applies a command.
     *
     * @param logEpoch the epoch in which the command was appended; a command proposed in another epoch has no effect
     */
    public StateChanges apply(MetadataCommand command, long logEpoch) {
        StateChanges changes = new StateChanges();
        if (command.epoch() == logEpoch) {
            command.records().forEach(record -> apply(record, changes));
        }
        if (changes.mapChanged()) {
            mapVersion++;
        }
        return changes;
    }

    private void apply(MetadataRecord record, StateChanges changes) {
        switch (record) {
            case ClusterCreated created -> create(created, changes);
            case SettingsChanged changed -> change(changed, changes);
            case WorkerRegistered registered -> register(registered.worker(), changes);
            case MetadataRecord.RedisAdvertised advertised -> advertise(advertised, changes);
            case MetadataRecord.RedisConfigured configured -> configure(configured, changes);
            case MetadataRecord.GrowthChanged changed -> change(changed, changes);
            case TermsStarted started -> started.starts().forEach(start -> start(start, changes));
            case LeadersElected elected -> elected.elections().forEach(election -> elect(election, changes));
            case LeadersEstablished established ->
                established.establishments().forEach(each -> establish(each, changes));
            case LearnersChanged changed -> changed.changes().forEach(change -> changeLearners(change, changes));
            case LevelRaised raised -> raise(raised, changes);
            case WorkersForgotten forgotten -> forgotten.workers().forEach(worker -> forget(worker, changes));
            case AccessChanged changed -> change(changed.rules(), changes);
            case WorkersDrained drain -> drain(drain, changes);
            case MetadataRecord.BackupChanged changed -> change(changed.next(), changes);
            case Salvaged salvaged -> salvage(salvaged, changes);
            case MetadataRecord.WatermarksRaised raised -> {
                raised.watermarks().forEach((member, watermark) -> watermarks.merge(member, watermark, Watermark::max));
                changes.add(Part.WATERMARKS);
            }
            case MetadataRecord.StaleDisksAccepted accepted -> accept(accepted, changes);
        }
    }

    private void create(ClusterCreated created, StateChanges changes) {
        if (cluster.isEmpty()) {
            cluster = Optional.of(created.cluster());
            settings = Optional.of(created.settings());
            changes.add(Part.SETTINGS);
        }
    }

    private void change(SettingsChanged changed, StateChanges changes) {
        settings.filter(old -> ClusterSettings.isValid(changed.replicas(), changed.writeQuorum()))
                .map(old -> new ClusterSettings(
                        old.partitions(), changed.replicas(), Optional.of(changed.writeQuorum()), old.partitioner()))
                .filter(next -> !settings.equals(Optional.of(next)))
                .ifPresent(next -> {
                    settings = Optional.of(next);
                    changes.add(Part.SETTINGS);
                });
    }

    private void change(AccessRules rules, StateChanges changes) {
        if (rules.version() == access.version() + 1) {
            access = rules;
            changes.add(Part.ACCESS_OR_LEVEL);
        }
    }

    /**
     * A restore fences all partitions with its term. When it ends, the next term starts so that leaders are elected.
     */
    private void change(BackupState next, StateChanges changes) {
        if (next.version() != backup.version() + 1) {
            return;
        }
        if (next.isFencing() || backup.isFencing()) {
            long term = next.restore().orElseThrow().position().term() + (next.isFencing() ? 0 : 1);
            List.copyOf(partitions.values()).stream()
                    .filter(partition -> partition.term() < term)
                    .forEach(partition -> put(partition.startTerm(term, partition.configuration()), changes));
        }
        backup = next;
        changes.add(Part.SETTINGS);
    }

    private void register(RegisteredWorker worker, StateChanges changes) {
        boolean known = incarnations.containsKey(worker.member());
        if (cluster.isEmpty()
                || (known && !Incarnation.isLater(worker.incarnation(), incarnationOf(worker.member())))) {
            return;
        }
        put(worker, changes);
    }

    private void accept(MetadataRecord.StaleDisksAccepted accepted, StateChanges changes) {
        if (accepted.basedOn() == mapVersion) {
            for (RegisteredWorker worker : accepted.workers()) {
                watermarks.remove(worker.member());
                changes.acceptedStaleDisks.add(worker.member());
                put(worker, changes);
            }
        }
    }

    private void put(RegisteredWorker worker, StateChanges changes) {
        Optional<RegisteredWorker> before = worker(worker.id());
        incarnations.put(worker.member(), worker.incarnation());
        workers.put(worker.id(), worker);
        changes.workers().add(worker.id());
        if (!before.map(RegisteredWorker::address).equals(Optional.of(worker.address()))) {
            changes.add(Part.ADDRESSES);
        }
    }

    private void advertise(MetadataRecord.RedisAdvertised advertised, StateChanges changes) {
        if (workers.containsKey(advertised.worker())) {
            redis.put(advertised.worker(), advertised.endpoints());
            changes.add(Part.ADDRESSES);
        }
    }

    private void configure(MetadataRecord.RedisConfigured configured, StateChanges changes) {
        redisConfig = configured.config();
        changes.add(Part.ACCESS_OR_LEVEL);
    }

    private void change(MetadataRecord.GrowthChanged changed, StateChanges changes) {
        growth = Optional.of(changed.next());
        changes.add(Part.GROWTH);
    }

    private void raise(LevelRaised raised, StateChanges changes) {
        if (raised.level() > level) {
            level = raised.level();
            changes.add(Part.ACCESS_OR_LEVEL);
            changes.add(Part.SETTINGS);
        }
    }

    private void drain(WorkersDrained drain, StateChanges changes) {
        for (String worker : drain.workers()) {
            if (workers.containsKey(worker) && (drain.draining() ? drained.add(worker) : drained.remove(worker))) {
                changes.add(Part.SETTINGS);
            }
        }
    }

    private void salvage(Salvaged salvaged, StateChanges changes) {
        if (salvaged.basedOn() != mapVersion) {
            return;
        }
        incarnations.replaceAll((member, last) -> salvaged.survivors().contains(member) ? last : ABANDONED);
        salvaged.partitions().forEach(partition -> put(partition, changes));
        mapVersion = salvaged.mapVersion();
        access = new AccessRules(
                salvaged.accessVersion(), access.security(), access.roles(), access.users(), access.tokens());
        List<SalvageRecord> history = new ArrayList<>(salvages);
        List<SalvageRecord> sameKind = history.stream()
                .filter(salvage -> salvage.kind() == salvaged.salvage().kind())
                .toList();
        if (sameKind.size() == MAX_SALVAGES_PER_KIND) {
            history.remove(sameKind.getFirst());
        }
        history.add(salvaged.salvage());
        salvages = List.copyOf(history);
        backup = backup.afterSalvage();
        changes.add(Part.SETTINGS);
        changes.add(Part.ACCESS_OR_LEVEL);
    }

    /** Retains the incarnations of the worker's disks, so that a stale disk is still detected later. */
    private void forget(String worker, StateChanges changes) {
        if (workers.containsKey(worker) && !needs(worker)) {
            workers.remove(worker);
            redis.remove(worker);
            drained.remove(worker);
            changes.workers().add(worker);
            changes.add(Part.ADDRESSES);
        }
    }

    private void start(TermsStarted.Start start, StateChanges changes) {
        int number = start.partition();
        Optional<PartitionState> before = partition(number);
        long greatest = before.map(PartitionState::term).orElse(0L);
        if (!isPartition(number) || start.previousTerm() != greatest || start.term() <= greatest) {
            return;
        }
        PartitionState next = before.map(state -> state.startTerm(start.term(), start.configuration()))
                .orElseGet(() -> PartitionState.first(number, start.term(), start.configuration()));
        put(next, changes);
    }

    private void elect(LeadersElected.Election election, StateChanges changes) {
        partition(election.partition())
                .filter(state -> state.term() == election.term())
                .filter(state -> state.elected().isEmpty())
                .filter(state ->
                        state.configuration().contains(election.elected().leader()))
                .ifPresent(state -> put(state.elect(election.elected()), changes));
    }

    private void establish(LeadersEstablished.Establishment establishment, StateChanges changes) {
        partition(establishment.partition())
                .filter(state -> state.term() == establishment.term())
                .filter(state -> state.elected().isPresent() && !state.established())
                .ifPresent(state -> put(state.establish(), changes));
    }

    private void changeLearners(LearnersChanged.LearnerChange change, StateChanges changes) {
        partition(change.partition())
                .filter(state -> state.term() == change.term())
                .filter(state -> change.learners().stream()
                        .noneMatch(learner -> state.configuration().contains(learner)))
                .ifPresent(state -> put(state.withLearners(change.learners(), change.move()), changes));
    }

    private void put(PartitionState next, StateChanges changes) {
        partitions.put(next.partition(), next);
        changes.partitions().set(next.partition());
    }
}
