package io.quorate.core.controller.state;

import io.quorate.core.access.AccessRules;
import io.quorate.core.backup.BackupState;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.cluster.Watermark;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * One change to the cluster state. A record identifies the state that it was based on, and {@link ClusterState#apply}
 * ignores it if that state is outdated. {@link MetadataCodec} has the byte layouts.
 *
 * <p>A record is only encoded or applied, and the state copies what it keeps, so the lists need no defensive copies.
 */
public sealed interface MetadataRecord {
    /** Returns the feature level that the cluster must have before this record is written. */
    default int level() {
        return switch (this) {
            case SettingsChanged _,
                    WorkerRegistered _,
                    TermsStarted _,
                    LeadersElected _,
                    LeadersEstablished _,
                    LearnersChanged _,
                    ClusterCreated _,
                    WorkersForgotten _,
                    WorkersDrained _,
                    Salvaged _,
                    BackupChanged _,
                    WatermarksRaised _,
                    StaleDisksAccepted _,
                    RedisAdvertised _,
                    GrowthChanged _ -> FeatureLevel.OLDEST_PEER;
            case LevelRaised(int level) -> level;
            case AccessChanged(AccessRules rules) -> rules.needsLevel8() ? FeatureLevel.V0_7 : FeatureLevel.OLDEST_PEER;
            case RedisConfigured(RedisConfig config) -> config.level();
        };
    }

    /** Creates the cluster. Only the first such record takes effect. */
    record ClusterCreated(UUID cluster, ClusterSettings settings) implements MetadataRecord {}

    /** Changes REPLICAS and WRITE_QUORUM. */
    record SettingsChanged(int replicas, int writeQuorum) implements MetadataRecord {}

    /** Registers a worker, if its incarnation is the latest of its disk. */
    record WorkerRegistered(RegisteredWorker worker) implements MetadataRecord {}

    /** Replaces the Redis endpoints of a worker, if it is registered. */
    record RedisAdvertised(String worker, RedisEndpoints endpoints) implements MetadataRecord {}

    record TermsStarted(List<Start> starts) implements MetadataRecord {
        /** Starts {@code term}, if {@code previousTerm} is lower and is still the current term (0 for none). */
        public record Start(int partition, long previousTerm, long term, Configuration configuration) {}
    }

    record LeadersElected(List<Election> elections) implements MetadataRecord {
        /** Elects a leader, if {@code term} is the current term and has no leader yet. */
        public record Election(int partition, long term, ElectedLeader elected) {}
    }

    record LeadersEstablished(List<Establishment> establishments) implements MetadataRecord {
        /** Records that the leader has committed its barrier, if {@code term} is the current term. */
        public record Establishment(int partition, long term) {}
    }

    /** Starts or aborts replica moves. */
    record LearnersChanged(List<LearnerChange> changes) implements MetadataRecord {
        /**
         * Replaces the learners, if {@code term} is the current term.
         *
         * @param move the move that needs the learners; empty to abort a move
         */
        public record LearnerChange(int partition, long term, List<Member> learners, Optional<Move> move) {}
    }

    /** Raises the cluster's feature level, which every node must support from now on. */
    record LevelRaised(int level) implements MetadataRecord {}

    /** Removes workers permanently. A worker that a partition still needs is skipped. */
    record WorkersForgotten(List<String> workers) implements MetadataRecord {}

    /** Starts or cancels the drain of workers. */
    record WorkersDrained(List<String> workers, boolean draining) implements MetadataRecord {}

    /**
     * Continues with the surviving replicas, if the map version is still {@code basedOn}.
     *
     * @param survivors the disks that remain; all others are abandoned
     * @param partitions the partitions that restart, each in a higher term
     * @param mapVersion at least the version of any worker's map
     * @param accessVersion the new version of the access rules
     */
    record Salvaged(
            long basedOn,
            SalvageRecord salvage,
            List<Member> survivors,
            List<PartitionState> partitions,
            long mapVersion,
            long accessVersion)
            implements MetadataRecord {}

    /** Records the watermarks that disks have reported. A watermark is never lowered. */
    record WatermarksRaised(SortedMap<Member, Watermark> watermarks) implements MetadataRecord {
        public WatermarksRaised {
            watermarks = Collections.unmodifiableSortedMap(new TreeMap<>(watermarks));
        }
    }

    /**
     * Registers workers although their disks are stale. It precedes the {@link Salvaged} record that restarts all their
     * partitions, and takes effect under the same condition.
     */
    record StaleDisksAccepted(long basedOn, List<RegisteredWorker> workers) implements MetadataRecord {}

    /** Replaces the access rules, if the new version directly follows the current one. */
    record AccessChanged(AccessRules rules) implements MetadataRecord {}

    /** Replaces the backup state, if the new version directly follows the current one. */
    record BackupChanged(BackupState next) implements MetadataRecord {}

    /** Replaces the cluster's Redis settings. */
    record RedisConfigured(RedisConfig config) implements MetadataRecord {}

    /** Replaces the state of a cluster that grows by itself. */
    record GrowthChanged(Growth next) implements MetadataRecord {}
}
