package io.quorate.core.controller.state;

import io.quorate.api.Limits;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import java.util.Optional;

/**
 * A controller's startup settings. Most components are the setting of the same name; an {@code Optional} is empty if
 * the setting was not given.
 *
 * @param expectedWorkers the number of workers listed in WORKERS; 0 if it is not set
 * @param leaderRegion empty if LEADER_REGION is not set
 */
public record ControllerSettings(
        String id,
        Optional<Integer> partitions,
        Optional<Integer> replicas,
        Optional<Integer> writeQuorum,
        int expectedWorkers,
        long heartbeatIntervalMillis,
        long heartbeatTimeoutMillis,
        long checkIntervalMillis,
        int maxConcurrentMoves,
        String leaderRegion,
        Optional<Partitioner> partitioner,
        boolean detectDegraded) {
    public static final int DEFAULT_PARTITIONS = 64;

    public static final int DEFAULT_REPLICAS = 3;

    public ControllerSettings {
        problem(partitions, replicas, writeQuorum).ifPresent(line -> {
            throw new IllegalArgumentException(line);
        });
    }

    /** Returns why a cluster cannot be created with these values, or empty if it can. */
    public static Optional<String> problem(
            Optional<Integer> partitions, Optional<Integer> replicas, Optional<Integer> writeQuorum) {
        int p = partitions.orElse(DEFAULT_PARTITIONS);
        int n = replicas.orElse(DEFAULT_REPLICAS);
        int w = writeQuorum.orElse(1);
        if (!Partitioning.isValid(p)) {
            return Optional.of("PARTITIONS must be a power of two from 1 to " + Limits.MAX_PARTITIONS + ", not " + p);
        }
        if (n < 1 || n > Limits.MAX_REPLICAS) {
            return Optional.of("REPLICAS must be 1 to " + Limits.MAX_REPLICAS + ", not " + n);
        }
        return ClusterSettings.isValid(n, w)
                ? Optional.empty()
                : Optional.of("WRITE_QUORUM must be between 1 and REPLICAS (" + n + "), not " + w);
    }

    /** Returns a message if a given setting conflicts with the cluster's stored settings. */
    public Optional<String> conflict(ClusterSettings stored) {
        String recreate = "create a new cluster, because it cannot be changed";
        return conflict("PARTITIONS", partitions, stored.partitions(), recreate)
                .or(() -> conflict("PARTITIONER", partitioner, stored.partitioner(), recreate))
                .or(() -> conflict(
                        "REPLICAS",
                        replicas,
                        stored.replicas(),
                        "change it with \"quorate config set replicas " + replicas.orElse(0) + "\""))
                .or(() -> stored.writeQuorum()
                        .flatMap(quorum -> conflict(
                                "WRITE_QUORUM",
                                writeQuorum,
                                quorum,
                                "change it with \"quorate config set write-quorum " + writeQuorum.orElse(0) + "\"")));
    }

    private static <T> Optional<String> conflict(String name, Optional<T> given, T stored, String change) {
        return given.filter(value -> !value.equals(stored))
                .map(value -> name + " is " + value + " on this controller but " + stored
                        + " in the cluster: unset it, or " + change);
    }
}
