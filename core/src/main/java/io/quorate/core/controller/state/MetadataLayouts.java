package io.quorate.core.controller.state;

import static io.quorate.core.wire.Codec.enumeration;
import static io.quorate.core.wire.Codec.list;
import static io.quorate.core.wire.Codec.map;
import static io.quorate.core.wire.Codec.optional;
import static io.quorate.core.wire.Codec.record;
import static io.quorate.core.wire.Codec.union;
import static io.quorate.core.wire.Codec.variant;
import static io.quorate.core.wire.Codecs.ADDRESS;
import static io.quorate.core.wire.Codecs.FLAG;
import static io.quorate.core.wire.Codecs.INT;
import static io.quorate.core.wire.Codecs.LONG;
import static io.quorate.core.wire.Codecs.NAME;
import static io.quorate.core.wire.Codecs.PARTITIONER;
import static io.quorate.core.wire.Codecs.REDIS_CONFIG;
import static io.quorate.core.wire.Codecs.REDIS_ENDPOINTS;
import static io.quorate.core.wire.Codecs.UUID128;
import static io.quorate.core.wire.Codecs.configuration;

import io.quorate.api.Limits;
import io.quorate.api.Partitioner;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.controller.state.MetadataRecord.AccessChanged;
import io.quorate.core.controller.state.MetadataRecord.BackupChanged;
import io.quorate.core.controller.state.MetadataRecord.ClusterCreated;
import io.quorate.core.controller.state.MetadataRecord.GrowthChanged;
import io.quorate.core.controller.state.MetadataRecord.LeadersElected;
import io.quorate.core.controller.state.MetadataRecord.LeadersElected.Election;
import io.quorate.core.controller.state.MetadataRecord.LeadersEstablished;
import io.quorate.core.controller.state.MetadataRecord.LeadersEstablished.Establishment;
import io.quorate.core.controller.state.MetadataRecord.LearnersChanged;
import io.quorate.core.controller.state.MetadataRecord.LearnersChanged.LearnerChange;
import io.quorate.core.controller.state.MetadataRecord.LevelRaised;
import io.quorate.core.controller.state.MetadataRecord.RedisAdvertised;
import io.quorate.core.controller.state.MetadataRecord.RedisConfigured;
import io.quorate.core.controller.state.MetadataRecord.Salvaged;
import io.quorate.core.controller.state.MetadataRecord.SettingsChanged;
import io.quorate.core.controller.state.MetadataRecord.StaleDisksAccepted;
import io.quorate.core.controller.state.MetadataRecord.TermsStarted;
import io.quorate.core.controller.state.MetadataRecord.TermsStarted.Start;
import io.quorate.core.controller.state.MetadataRecord.WatermarksRaised;
import io.quorate.core.controller.state.MetadataRecord.WorkerRegistered;
import io.quorate.core.controller.state.MetadataRecord.WorkersDrained;
import io.quorate.core.controller.state.MetadataRecord.WorkersForgotten;
import io.quorate.core.wire.BackupCodecV1;
import io.quorate.core.wire.Codec;
import io.quorate.core.wire.MemberTable;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The layouts of metadata commands and of the cluster state, which {@link MetadataCodec} frames. */
final class MetadataLayouts {
    // The feature levels from which a snapshot has each part of the state.
    private static final int WITH_ACCESS_AND_DRAINS = 2;
    private static final int WITH_SALVAGES_AND_BACKUPS = 3;
    private static final int WITH_WATERMARKS = 4;
    private static final int WITH_PARTITIONER_AND_ENDPOINTS = 5;
    private static final int WITH_REDIS_SETTINGS = 6;

    private static final int MAX_RECORDS = 1 << 16;
    private static final int MAX_WORKERS = 65_536;
    private static final int MAX_MEMBERS_PER_LIST = 1_024;
    private static final int MAX_RETAINED = 1 << 20;
    private static final int MAX_SALVAGES = 2 * ClusterState.MAX_SALVAGES_PER_KIND;

    private static final Codec<Member> MEMBER =
            Codec.of((out, member, members) -> members.writeIndex(out, member), (in, members) -> members.readIndex(in));
    private static final Codec<List<Member>> MEMBERS = list(MAX_MEMBERS_PER_LIST, MEMBER);
    private static final Codec<Configuration> CONFIGURATION = configuration(MEMBERS);
    private static final Codec<List<String>> WORKER_IDS = list(MAX_WORKERS, NAME);

    private static final Codec<ClusterSettings> SETTINGS = record(f -> new ClusterSettings(
            f.field(INT, ClusterSettings::partitions),
            f.field(INT, ClusterSettings::replicas),
            f.field(optional(INT), ClusterSettings::writeQuorum)));

    private static final Codec<RegisteredWorker> WORKER = record(f -> new RegisteredWorker(
            f.field(NAME, RegisteredWorker::id),
            f.field(UUID128, RegisteredWorker::disk),
            f.field(LONG, RegisteredWorker::incarnation),
            f.field(ADDRESS, RegisteredWorker::address),
            f.field(NAME, RegisteredWorker::zone)));

    private static final Codec<SortedMap<String, RedisEndpoints>> REDIS_BY_WORKER =
            map(MAX_WORKERS, NAME, REDIS_ENDPOINTS, TreeMap::new);

    private static final Codec<Watermark> WATERMARK =
            record(f -> new Watermark(f.field(LONG, Watermark::confirmed), f.field(LONG, Watermark::sequence)));

    private static final Codec<ElectedLeader> LEADER = record(
            f -> new ElectedLeader(f.field(MEMBER, ElectedLeader::leader), f.field(LONG, ElectedLeader::incarnation)));

    private static final Codec<Move> MOVE = record(f -> new Move(
            f.field(enumeration("move kind", 1, List.of(Move.Kind.REPAIR, Move.Kind.BALANCE)), Move::kind),
            f.field(CONFIGURATION, Move::target)));

    private static final Codec<RetainedConfiguration> RETAINED = record(f -> new RetainedConfiguration(
            f.field(LONG, RetainedConfiguration::term),
            f.field(CONFIGURATION, RetainedConfiguration::configuration),
            f.field(LEADER, RetainedConfiguration::elected)));

    private static final Codec<PartitionState> PARTITION_STATE = record(f -> new PartitionState(
            f.field(INT, PartitionState::partition),
            f.field(LONG, PartitionState::term),
            f.field(CONFIGURATION, PartitionState::configuration),
            f.field(optional(LEADER), PartitionState::elected),
            f.field(LONG, PartitionState::establishedTerm),
            f.field(list(MAX_RETAINED, RETAINED), PartitionState::retained),
            f.field(MEMBERS, PartitionState::learners),
            f.field(optional(MOVE), PartitionState::move)));

    private static final Codec<SalvageRecord.Kind> SALVAGE_KIND =
            enumeration("salvage kind", 0, List.of(SalvageRecord.Kind.REPLICAS, SalvageRecord.Kind.CONTROLLERS));

    private static final Codec<SalvageRecord> SALVAGE = record(f -> new SalvageRecord(
            f.field(SALVAGE_KIND, SalvageRecord::kind),
            f.field(LONG, SalvageRecord::atMillis),
            f.field(WORKER_IDS, SalvageRecord::lostWorkers),
            f.field(perPartition(INT), SalvageRecord::partitions)));

    private static final Codec<Start> START = record(f -> new Start(
            f.field(INT, Start::partition),
            f.field(LONG, Start::previousTerm),
            f.field(LONG, Start::term),
            f.field(CONFIGURATION, Start::configuration)));

    private static final Codec<Election> ELECTION = record(f -> new Election(
            f.field(INT, Election::partition), f.field(LONG, Election::term), f.field(LEADER, Election::elected)));

    private static final Codec<Establishment> ESTABLISHMENT =
            record(f -> new Establishment(f.field(INT, Establishment::partition), f.field(LONG, Establishment::term)));

    private static final Codec<LearnerChange> LEARNER_CHANGE = record(f -> new LearnerChange(
            f.field(INT, LearnerChange::partition),
            f.field(LONG, LearnerChange::term),
            f.field(MEMBERS, LearnerChange::learners),
            f.field(optional(MOVE), LearnerChange::move)));

    private static final Codec<SortedMap<String, String>> CONTROLLER_BY_NODE =
            map(MAX_WORKERS, NAME, NAME, TreeMap::new);
    private static final Codec<Growth> GROWTH = record(f -> new Growth(
            f.field(FLAG, Growth::raisesReplicas),
            f.field(FLAG, Growth::raisesWriteQuorum),
            f.field(INT, Growth::size),
            f.field(CONTROLLER_BY_NODE, Growth::controllers),
            f.field(WORKER_IDS, Growth::formerControllers),
            f.field(WORKER_IDS, Growth::replacedNodes)));

    static final Codec.Union<MetadataRecord> METADATA_RECORD = union(
            "metadata record kind",
            variant(
                            1,
                            ClusterCreated.class,
                            f -> new ClusterCreated(
                                    f.field(UUID128, ClusterCreated::cluster),
                                    f.field(SETTINGS, ClusterCreated::settings)))
                    .when(created -> created.settings().partitioner() == Partitioner.SHA256),
            variant(
                    2,
                    SettingsChanged.class,
                    f -> new SettingsChanged(
                            f.field(INT, SettingsChanged::replicas), f.field(INT, SettingsChanged::writeQuorum))),
            variant(3, WorkerRegistered.class, f -> new WorkerRegistered(f.field(WORKER, WorkerRegistered::worker))),
            variant(4, TermsStarted.class, f -> new TermsStarted(f.field(perPartition(START), TermsStarted::starts))),
            variant(
                    5,
                    LeadersElected.class,
                    f -> new LeadersElected(f.field(perPartition(ELECTION), LeadersElected::elections))),
            variant(
                    6,
                    LeadersEstablished.class,
                    f -> new LeadersEstablished(
                            f.field(perPartition(ESTABLISHMENT), LeadersEstablished::establishments))),
            variant(
                    7,
                    LearnersChanged.class,
                    f -> new LearnersChanged(f.field(perPartition(LEARNER_CHANGE), LearnersChanged::changes))),
            variant(8, LevelRaised.class, f -> new LevelRaised(f.field(INT, LevelRaised::level))),
            variant(
                    9,
                    WorkersForgotten.class,
                    f -> new WorkersForgotten(f.field(WORKER_IDS, WorkersForgotten::workers))),
            variant(
                    10,
                    AccessChanged.class,
                    f -> new AccessChanged(f.field(AccessRulesCodec.RULES, AccessChanged::rules))),
            variant(
                    11,
                    WorkersDrained.class,
                    f -> new WorkersDrained(
                            f.field(WORKER_IDS, WorkersDrained::workers), f.field(FLAG, WorkersDrained::draining))),
            variant(
                    12,
                    Salvaged.class,
                    f -> new Salvaged(
                            f.field(LONG, Salvaged::basedOn),
                            f.field(SALVAGE, Salvaged::salvage),
                            f.field(MEMBERS, Salvaged::survivors),
                            f.field(perPartition(PARTITION_STATE), Salvaged::partitions),
                            f.field(LONG, Salvaged::mapVersion),
                            f.field(LONG, Salvaged::accessVersion))),
            variant(20, BackupChanged.class, f -> new BackupChanged(f.field(BackupCodecV1.STATE, BackupChanged::next))),
            variant(
                    21,
                    WatermarksRaised.class,
                    f -> new WatermarksRaised(f.field(byMember(WATERMARK), WatermarksRaised::watermarks))),
            variant(
                    22,
                    StaleDisksAccepted.class,
                    f -> new StaleDisksAccepted(
                            f.field(LONG, StaleDisksAccepted::basedOn),
                            f.field(list(MAX_WORKERS, WORKER), StaleDisksAccepted::workers))),
            variant(
                    23,
                    ClusterCreated.class,
                    f -> new ClusterCreated(
                            f.field(UUID128, ClusterCreated::cluster),
                            f.field(SETTINGS, ClusterCreated::settings)
                                    .withPartitioner(f.field(
                                            PARTITIONER,
                                            created -> created.settings().partitioner())))),
            variant(
                    24,
                    RedisAdvertised.class,
                    f -> new RedisAdvertised(
                            f.field(NAME, RedisAdvertised::worker),
                            f.field(REDIS_ENDPOINTS, RedisAdvertised::endpoints))),
            variant(
                    25,
                    RedisConfigured.class,
                    f -> new RedisConfigured(f.field(REDIS_CONFIG, RedisConfigured::config))),
            variant(26, GrowthChanged.class, f -> new GrowthChanged(f.field(GROWTH, GrowthChanged::next))));

    static final Codec<MetadataCommand> COMMAND = record(f -> new MetadataCommand(
            f.field(LONG, MetadataCommand::epoch),
            f.field(list(MAX_RECORDS, METADATA_RECORD), MetadataCommand::records)));

    private MetadataLayouts() {}

    /** Describes the state. The first format version ends before the feature level, which determines what follows. */
    static Codec<ClusterState> state(boolean hasLevel) {
        return record(f -> {
            ClusterState state = new ClusterState();
            state.mapVersion = f.field(LONG, ClusterState::mapVersion);
            state.cluster = f.field(optional(UUID128), ClusterState::cluster);
            Optional<ClusterSettings> settings = f.field(optional(SETTINGS), ClusterState::settings);
            f.field(list(MAX_WORKERS, WORKER), s -> List.copyOf(s.workers.values()))
                    .forEach(worker -> state.workers.put(worker.id(), worker));
            state.incarnations = f.field(byMember(LONG), s -> s.incarnations);
            f.field(perPartition(PARTITION_STATE), s -> List.copyOf(s.partitions.values()))
                    .forEach(partition -> state.partitions.put(partition.partition(), partition));
            state.level = f.fieldIf(hasLevel, INT, ClusterState::level, FeatureLevel.FIRST);
            state.settings = settings.map(stored -> stored.withPartitioner(f.fieldIf(
                    state.level >= WITH_PARTITIONER_AND_ENDPOINTS,
                    PARTITIONER,
                    _ -> stored.partitioner(),
                    Partitioner.SHA256)));
            if (state.level >= WITH_ACCESS_AND_DRAINS) {
                state.access = f.field(AccessRulesCodec.RULES, ClusterState::access);
                state.drained.addAll(f.field(WORKER_IDS, s -> List.copyOf(s.drained)));
            }
            if (state.level >= WITH_SALVAGES_AND_BACKUPS) {
                state.salvages = f.field(list(MAX_SALVAGES, SALVAGE), ClusterState::salvages);
                state.backup = f.field(BackupCodecV1.STATE, ClusterState::backup);
            }
            if (state.level >= WITH_WATERMARKS) {
                state.watermarks = f.field(byMember(WATERMARK), s -> s.watermarks);
            }
            if (state.level >= WITH_PARTITIONER_AND_ENDPOINTS) {
                state.redis = f.field(REDIS_BY_WORKER, s -> s.redis);
            }
            if (state.level >= WITH_REDIS_SETTINGS) {
                state.redisConfig = f.field(REDIS_CONFIG, ClusterState::redisConfig);
            }
            if (state.level >= FeatureLevel.V0_6) {
                state.growth = f.field(optional(GROWTH), ClusterState::growth);
            }
            return state;
        });
    }

    private static <T> Codec<List<T>> perPartition(Codec<T> element) {
        return list(Limits.MAX_PARTITIONS, element);
    }

    private static <T> Codec<SortedMap<Member, T>> byMember(Codec<T> value) {
        return map(MemberTable.MAX_MEMBERS, MEMBER, value, TreeMap::new);
    }
}
