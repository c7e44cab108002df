package io.quorate.core.controller.state;

import io.quorate.api.Limits;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A controller's startup settings. Most components are the setting of the same name; an {@code Optional} is empty if
 * the setting was not given.
 *
 * @param expectedWorkers the number of workers listed in WORKERS; 0 if it is not set
 * @param leaderRegion empty if LEADER_REGION is not set
 * @param isNode whether the controller is part of a node of {@code quorate serve}, so that a cluster that it creates grows by itself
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
        boolean detectDegraded,
        boolean isNode) {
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

    /** Returns an error if a given setting differs from one that was fixed when the cluster was created. */
    public Optional<String> conflict(ClusterSettings stored) {
        return difference("PARTITIONS", partitions, stored.partitions())
                .or(() -> difference("PARTITIONER", partitioner, stored.partitioner()))
                .map(line -> line + ": unset it, or create a new cluster, because it cannot be changed");
    }

    /** Returns a warning for each given setting that applies only to a new cluster, and differs from the current one. */
    public List<String> superseded(ClusterSettings stored) {
        return Stream.of(
                        superseded("REPLICAS", "replicas", replicas, stored.replicas()),
                        stored.writeQuorum()
                                .flatMap(quorum -> superseded("WRITE_QUORUM", "write-quorum", writeQuorum, quorum)))
                .flatMap(Optional::stream)
                .toList();
    }

    static <T> Optional<String> superseded(String name, String argument, Optional<T> given, T stored) {
        return difference(name, given, stored)
                .map(line -> line + ", whose value applies: unset it, or change the cluster with \"quorate config set "
                        + argument + " " + given.orElseThrow() + "\"");
    }

    private static <T> Optional<String> difference(String name, Optional<T> given, T stored) {
        return given.filter(value -> !value.equals(stored))
                .map(value -> name + " is " + value + " on this controller but " + stored + " in the cluster");
    }
}
