package io.quorate.acceptance.torture.cluster;

import io.quorate.acceptance.harness.ToolCommand;
import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.key.Database;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** The options of a torture run. They do not change after they have been parsed. */
public final class RunPlan {
    public static final int PARTITIONS = 16;

    /** One more than the number of replicas, so that a replica can be replaced. */
    public static final List<String> WORKERS = List.of("w1", "w2", "w3", "w4");

    public static final List<String> CONTROLLERS = List.of("c1", "c2", "c3");
    public static final List<String> NODES =
            Stream.concat(CONTROLLERS.stream(), WORKERS.stream()).toList();

    public static final int RELAXED_DATABASE = 4;

    /** A durable database in the partition of the relaxed one. */
    public static final int DURABLE_NEIGHBOR = IntStream.range(RELAXED_DATABASE + 1, Database.COUNT)
            .filter(number -> partitionOfDatabase(number) == partitionOfDatabase(RELAXED_DATABASE))
            .findFirst()
            .orElseThrow();

    /** The bugs that a run can imitate, to test its checks. */
    public enum Plant {
        /** A durable database is acknowledged like a relaxed one. */
        EARLY_REPLY,
        /** Unsynced records are only in the memory of a process, and do not survive {@code kill-all}. */
        VOLATILE_RECORDS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The worker whose data is on the small disk, if the run has one. */
    public static final String SMALL_DISK_WORKER = WORKERS.getLast();

    @Option(
            names = "--minutes",
            paramLabel = "M",
            description = "How long faults are injected, at least until each has had its turn.")
    public double minutes = 3;

    @Option(
            names = "--seed",
            showDefaultValue = Visibility.NEVER,
            paramLabel = "N",
            description =
                    "The random seed, which determines the faults, their targets and their timing. Default: random.")
    public long seed = ToolCommand.orRandom(null);

    @Option(names = "--clients", paramLabel = "C", description = "The number of clients, 1 to 500.")
    public int clients = 24;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The cluster directory. Data of an earlier run is deleted.")
    private Path data = Path.of("quorate-data/torture");

    @Option(
            names = "--faults",
            paramLabel = "KIND,…",
            split = ",",
            showDefaultValue = Visibility.NEVER,
            description = "Some of ${COMPLETION-CANDIDATES}. Default: all, but target-away only with --backup.")
    private List<FaultType> faults = List.of();

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description = "The file for the operation history, one JSON object per line. Default: DIR/history.jsonl.")
    private @Nullable Path history;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The HTTP port of the first controller. Workers use the following ports; peer ports are 1000"
                    + " higher, and Redis ports 1000 lower.")
    public int port = 18_000;

    @Option(
            names = "--secure",
            description = "Clients authenticate over TLS while the security mode is switched on and off.")
    public boolean secure;

    @Option(
            names = "--long-requests",
            description = "Clients also send several long requests at a time to one database.")
    public boolean longRequests;

    @Option(
            names = "--backup",
            paramLabel = "N",
            arity = "0..1",
            fallbackValue = "20",
            showDefaultValue = Visibility.NEVER,
            description = "Runs a continuous backup, then restores and verifies N random restore points. N"
                    + " defaults to 20.")
    public int restores;

    @Option(names = "--loops", paramLabel = "N", description = "The event loops of each worker, 1 to 4.")
    public int loops = 1;

    @Option(
            names = "--plant",
            paramLabel = "BUG,…",
            split = ",",
            showDefaultValue = Visibility.NEVER,
            description = "Imitates bugs that the run must find: some of ${COMPLETION-CANDIDATES}.")
    public List<Plant> plants = List.of();

    private static int partitionOfDatabase(int number) {
        return new Database(number).partition(new Partitioning(PARTITIONS));
    }

    public static int partitionOf(String key) {
        return new Partitioning(PARTITIONS).of(Bytes.utf8(key));
    }

    /** The duration of fault injection, excluding startup, healing and verification. */
    public Duration faultDuration() {
        return Duration.ofMillis((long) (minutes * 60_000));
    }

    /** Returns the enabled fault types, in the order of their declaration. */
    public List<FaultType> faults() {
        return Stream.of(FaultType.values())
                .filter(type ->
                        faults.isEmpty() ? type != FaultType.TARGET_AWAY || restores > 0 : faults.contains(type))
                .toList();
    }

    public Path directory() {
        return data.toAbsolutePath().normalize();
    }

    public Path history() {
        return history == null ? directory().resolve("history.jsonl") : history.toAbsolutePath();
    }

    public Path backupTarget() {
        return directory().resolve("backup");
    }

    /** Returns the command that repeats the run. */
    public String command() {
        String types = faults().stream().map(FaultType::toString).collect(Collectors.joining(","));
        return "./quorate torture --minutes %s --seed %d --clients %d --faults %s"
                        .formatted(minutes, seed, clients, types)
                + (loops > 1 ? " --loops " + loops : "")
                + plants.stream().map(plant -> " --plant " + plant).collect(Collectors.joining())
                + (secure ? " --secure" : "")
                + (longRequests ? " --long-requests" : "")
                + (restores > 0 ? " --backup " + restores : "");
    }
}
