package io.quorate.acceptance.torture.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The parameters of a torture run.
 *
 * @param seed determines the faults, their targets, order and duration, and the client operations
 * @param faultDuration the duration of fault injection, excluding startup, healing and verification
 * @param clients the number of concurrent clients
 * @param directory the cluster directory; data of an earlier run is deleted
 * @param history the history file
 * @param faults the enabled fault types
 * @param workers at least 4, so that replicas can be replaced
 * @param controllers 1 or 3
 * @param partitions a power of two
 * @param port the HTTP port of the first controller
 * @param secure whether clients authenticate over TLS while the security mode is switched on and off
 * @param restores the number of restore points to test at the end; 0 disables the backup
 */
public record RunPlan(
        long seed,
        Duration faultDuration,
        int clients,
        Path directory,
        Path history,
        Set<FaultType> faults,
        int workers,
        int controllers,
        int partitions,
        int port,
        boolean secure,
        int restores) {
    public RunPlan {
        faults = Set.copyOf(faults);
    }

    public Path backupTarget() {
        return directory.resolve("backup");
    }

    List<String> workerIds() {
        return IntStream.rangeClosed(1, workers).mapToObj(i -> "w" + i).toList();
    }

    List<String> controllerIds() {
        return IntStream.rangeClosed(1, controllers).mapToObj(i -> "c" + i).toList();
    }
}
