package io.quorate.core.controller.state;

import io.quorate.api.Partitioner;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.RedisConfig;
import java.util.Optional;
import java.util.UUID;

/**
 * The cluster that a controller creates if its metadata log has none.
 *
 * @param predecessor a cluster whose data this one replaces, and whose partitioning, access rules and Redis settings it keeps
 * @param durability the setting DURABILITY of a separate controller
 */
public record NewCluster(UUID id, Optional<ClusterState> predecessor, Optional<Durability> durability) {
    /** Adds the records that create it, at this feature level. */
    public void propose(ControllerSettings settings, int level, MetadataBatch batch) {
        batch.add(new MetadataRecord.ClusterCreated(id, initialSettings(settings)));
        // A new cluster has nothing to roll back to, so it does not wait for the nodes' reports.
        batch.add(new MetadataRecord.LevelRaised(level));
        if (settings.isNode()) {
            batch.add(new MetadataRecord.GrowthChanged(Growth.initial(
                    settings.replicas().isEmpty(), settings.writeQuorum().isEmpty())));
        }
        durability
                .filter(given -> given == Durability.RELAXED)
                .map(RedisConfig.NONE::withDefaultDurability)
                .ifPresent(config -> batch.add(new MetadataRecord.RedisConfigured(config)));
        predecessor.ifPresent(earlier -> {
            batch.add(new MetadataRecord.RedisConfigured(earlier.redisConfig()));
            batch.add(new MetadataRecord.AccessChanged(earlier.access().succeeding(AccessRules.NONE)));
        });
    }

    /** Returns a warning if the cluster already exists, with another default durability. */
    public Optional<String> superseded(RedisConfig stored) {
        return ControllerSettings.superseded(
                "DURABILITY",
                "durability",
                durability.map(Durability::label),
                stored.durability().byDefault().label());
    }

    /** A node starts with the least that its settings allow, and the cluster raises that as it grows. */
    private ClusterSettings initialSettings(ControllerSettings settings) {
        Optional<ClusterSettings> earlier = predecessor.flatMap(ClusterState::settings);
        int leastQuorum = settings.writeQuorum().orElse(1);
        return new ClusterSettings(
                settings.partitions()
                        .or(() -> earlier.map(ClusterSettings::partitions))
                        .orElse(ControllerSettings.DEFAULT_PARTITIONS),
                settings.replicas().orElse(settings.isNode() ? leastQuorum : ControllerSettings.DEFAULT_REPLICAS),
                settings.isNode() ? Optional.of(leastQuorum) : settings.writeQuorum(),
                settings.partitioner()
                        .or(() -> earlier.map(ClusterSettings::partitioner))
                        .orElse(Partitioner.SHA256));
    }
}
