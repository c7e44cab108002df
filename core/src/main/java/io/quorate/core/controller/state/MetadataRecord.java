package io.quorate.core.controller.state;

import io.quorate.core.access.AccessRules;
import io.quorate.core.backup.BackupState;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.cluster.Watermark;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * One decision. It names what it was decided on, and {@link ClusterState#apply} leaves out whatever that has overtaken.
 */
public sealed interface MetadataRecord {
    /** The level that every process of the cluster must have before this is written. */
    default int level() {
        return FeatureLevel.FIRST;
    }

    /** The cluster was created; only the first such record counts. */
    record ClusterCreated(UUID cluster, ClusterSettings settings) implements MetadataRecord {}

    /** REPLICAS and WRITE_QUORUM were changed. */
    record SettingsChanged(int replicas, int writeQuorum) implements MetadataRecord {}

    /** A worker registered; it counts if its incarnation is the greatest seen of this disk. */
    record WorkerRegistered(RegisteredWorker worker) implements MetadataRecord {}

    /** Terms were started. */
    record TermsStarted(List<Start> starts) implements MetadataRecord {
        public TermsStarted {
            starts = List.copyOf(starts);
        }

        /**
         * The start of a term; it counts only while {@code previousTerm} is the greatest term started, 0 for none.
         *
         * @param term greater than {@code previousTerm}
         */
        public record Start(int partition, long previousTerm, long term, Configuration configuration) {}
    }

    /** Leaders were elected. */
    record LeadersElected(List<Election> elections) implements MetadataRecord {
        public LeadersElected {
            elections = List.copyOf(elections);
        }

        /** The election of a leader; it counts only while {@code term} is the greatest term started and has no leader. */
        public record Election(int partition, long term, ElectedLeader elected) {}
    }

    /** Leaders have committed their barriers. */
    record LeadersEstablished(List<Establishment> establishments) implements MetadataRecord {
        public LeadersEstablished {
            establishments = List.copyOf(establishments);
        }

        /** A leader that committed its barrier; it counts only while {@code term} is the greatest term started. */
        public record Establishment(int partition, long term) {}
    }

    /** Replacements began or were given up. */
    record LearnersChanged(List<LearnerChange> changes) implements MetadataRecord {
        public LearnersChanged {
            changes = List.copyOf(changes);
        }

        /**
         * A change of the learners; it counts only while {@code term} is the greatest term started.
         *
         * @param learners who is fed from now on
         * @param move what for; empty when a move is given up
         */
        public record LearnerChange(int partition, long term, List<Member> learners, Optional<Move> move) {
            public LearnerChange {
                learners = List.copyOf(learners);
            }
        }
    }

    /** Every process reads the forms of this level, and none of a lower one belongs to the cluster any more. */
    record LevelRaised(int level) implements MetadataRecord {}

    /** These workers are gone for good; one counts only while no partition needs what it holds. */
    record WorkersForgotten(List<String> workers) implements MetadataRecord {
        public WorkersForgotten {
            workers = List.copyOf(workers);
        }

        @Override
        public int level() {
            return 1;
        }
    }

    /**
     * These workers give their replicas away, or stay.
     *
     * @param draining whether they do
     */
    record WorkersDrained(List<String> workers, boolean draining) implements MetadataRecord {
        public WorkersDrained {
            workers = List.copyOf(workers);
        }

        @Override
        public int level() {
            return 2;
        }
    }

    /**
     * The cluster goes on with what is left; it counts only while the map has the version {@code basedOn}.
     *
     * @param survivors the disks that stay; every other one is given up
     * @param partitions those that begin again, each in a greater term
     * @param mapVersion no less than that of any map that a worker has
     * @param accessVersion the version that the rules of access take
     */
    record Salvaged(
            long basedOn,
            SalvageRecord salvage,
            List<Member> survivors,
            List<PartitionState> partitions,
            long mapVersion,
            long accessVersion)
            implements MetadataRecord {
        /** The level from which a cluster can be salvaged. */
        public static final int LEVEL = 3;

        public Salvaged {
            survivors = List.copyOf(survivors);
            partitions = List.copyOf(partitions);
        }

        @Override
        public int level() {
            return LEVEL;
        }
    }

    /** Disks have reported these watermarks. A watermark that is already higher stays. */
    record WatermarksRaised(SortedMap<Member, Watermark> watermarks) implements MetadataRecord {
        public WatermarksRaised {
            watermarks = Collections.unmodifiableSortedMap(new TreeMap<>(watermarks));
        }

        @Override
        public int level() {
            return FeatureLevel.V0_3;
        }
    }

    /**
     * These workers are registered although they run on old copies of their disks. It precedes the {@link Salvaged}
     * that restarts all their partitions, and counts under the same condition.
     */
    record StaleDisksAccepted(long basedOn, List<RegisteredWorker> workers) implements MetadataRecord {
        public StaleDisksAccepted {
            workers = List.copyOf(workers);
        }

        @Override
        public int level() {
            return FeatureLevel.V0_3;
        }
    }

    /** Who may do what has changed; it counts only if nothing else changed that meanwhile, as the version says. */
    record AccessChanged(AccessRules rules) implements MetadataRecord {
        @Override
        public int level() {
            return 2;
        }
    }

    /** A backup or a restore has changed; it counts only if nothing else changed that meanwhile, as the version says. */
    record BackupChanged(BackupState next) implements MetadataRecord {
        @Override
        public int level() {
            return BackupState.LEVEL;
        }
    }
}
