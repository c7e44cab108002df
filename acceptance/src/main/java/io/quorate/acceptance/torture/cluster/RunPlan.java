package io.quorate.acceptance.torture.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The parameters of a torture run.
 *
 * @param seed determines the faults, their targets, order and duration, and the client operations
 * @param faultDuration the duration of fault injection, excluding startup, healing and verification
 * @param clients the number of concurrent clients
 * @param directory the cluster directory; data of an earlier run is deleted
 * @param history the history file
 * @param faults the enabled fault types
 * @param port the HTTP port of the first controller
 * @param secure whether clients authenticate over TLS while the security mode is switched on and off
 * @param longRequests whether clients also send several long requests at a time
 * @param restores the number of restore points to test at the end; 0 disables the backup
 * @param loops of each worker
 */
public record RunPlan(
        long seed,
        Duration faultDuration,
        int clients,
        Path directory,
        Path history,
        Set<FaultType> faults,
        int port,
        boolean secure,
        boolean longRequests,
        int restores,
        int loops) {
    public static final int PARTITIONS = 16;

    /** One more than the number of replicas, so that a replica can be replaced. */
    public static final List<String> WORKERS = List.of("w1", "w2", "w3", "w4");

    public static final List<String> CONTROLLERS = List.of("c1", "c2", "c3");
    public static final List<String> NODES =
            Stream.concat(CONTROLLERS.stream(), WORKERS.stream()).toList();

    /** The worker whose data is on the small disk, if the run has one. */
    public static final String SMALL_DISK_WORKER = WORKERS.getLast();

    public RunPlan {
        faults = Set.copyOf(faults);
    }

    public static int partitionOf(String key) {
        return new Partitioning(PARTITIONS).of(Bytes.utf8(key));
    }

    public Path backupTarget() {
        return directory.resolve("backup");
    }
}
