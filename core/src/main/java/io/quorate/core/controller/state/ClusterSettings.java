package io.quorate.core.controller.state;

import io.quorate.api.Limits;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import java.util.Optional;

/**
 * The cluster-wide settings.
 *
 * @param partitions PARTITIONS, fixed when the cluster is created
 * @param replicas REPLICAS: N for new configurations
 * @param writeQuorum WRITE_QUORUM: W for new configurations; empty until it is set explicitly
 * @param partitioner PARTITIONER, fixed when the cluster is created
 */
public record ClusterSettings(int partitions, int replicas, Optional<Integer> writeQuorum, Partitioner partitioner) {
    /** The default W, unless REPLICAS is smaller. */
    public static final int DEFAULT_WRITE_QUORUM = 2;

    public ClusterSettings {
        if (!Partitioning.isValid(partitions)) {
            throw new IllegalArgumentException("PARTITIONS " + partitions);
        }
        if (!isValid(replicas, writeQuorum.orElse(1))) {
            throw new IllegalArgumentException("REPLICAS " + replicas + ", WRITE_QUORUM " + writeQuorum);
        }
    }

    public ClusterSettings(int partitions, int replicas, Optional<Integer> writeQuorum) {
        this(partitions, replicas, writeQuorum, Partitioner.SHA256);
    }

    ClusterSettings withPartitioner(Partitioner chosen) {
        return new ClusterSettings(partitions, replicas, writeQuorum, chosen);
    }

    public static boolean isValid(int replicas, int writeQuorum) {
        return replicas >= 1 && replicas <= Limits.MAX_REPLICAS && writeQuorum >= 1 && writeQuorum <= replicas;
    }

    public int effectiveWriteQuorum() {
        return writeQuorum.orElse(Math.min(DEFAULT_WRITE_QUORUM, replicas));
    }
}
