package io.quorate.acceptance.fuzz;

import io.quorate.acceptance.harness.ToolCommand;
import io.quorate.acceptance.torture.machine.RunCleanup;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.ClusterRequest;
import io.quorate.node.cluster.RunningCluster;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.Role;
import io.quorate.node.config.Settings;
import io.quorate.node.logging.LogSetup;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The entry point of {@code quorate fuzz}. */
@Command(
        name = "quorate fuzz",
        description = {
            "Starts a cluster, sends it random HTTP requests, and verifies the responses and the stored data.",
            "Exit codes: 0 no violations, 1 could not run, 2 usage error, 3 violations found."
        })
public final class FuzzMain extends ToolCommand {
    private static final int WORKERS = 4;
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);

    @Option(names = "--requests", paramLabel = "N", description = "The minimum number of requests.")
    private long requests = 100_000;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The random seed, which determines the requests. Default: random.")
    private @Nullable Long seed;

    @Option(
            names = "--burst",
            paramLabel = "N",
            description = "Replays only this burst (the requests of one connection). The report gives the burst number"
                    + " of each violation.")
    private @Nullable Long burst;

    @Option(names = "--connections", paramLabel = "N", description = "The number of concurrent connections, 1 to 1000.")
    private int connections = 64;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The cluster directory. Data of an earlier run is deleted.")
    private Path data = Path.of("quorate-data/fuzz");

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The HTTP port of the controller. Workers use the following ports; peer ports are 1000"
                    + " higher.")
    private int port = 19_000;

    private final boolean ownsJvm;

    /** @param ownsJvm whether this run owns the JVM and may redirect its log to the cluster directory */
    FuzzMain(boolean ownsJvm) {
        this.ownsJvm = ownsJvm;
    }

    public static void main(String[] arguments) {
        System.exit(commandLine(new FuzzMain(true)).execute(arguments));
    }

    @Override
    public Integer call() {
        requireAtLeast("--requests", (double) requests, 1);
        requireBetween("--connections", connections, 1, 1_000);
        Path directory = data.toAbsolutePath().normalize();
        if (ownsJvm) {
            LogSetup.selectWithFile("text", "warn", directory.resolve("log.txt"));
        }

        FuzzReport report = new FuzzReport(orRandom(seed));
        RunningCluster cluster = start(directory, report);
        try {
            List<String> missing = cluster.awaitReady(READY_TIMEOUT);
            if (!missing.isEmpty()) {
                throw new IllegalStateException("The cluster is not ready: " + String.join("; ", missing));
            }
            output.event("fuzz", "seed " + report.seed + ", the cluster is ready");
            long startNanos = System.nanoTime();
            List<Integer> ports =
                    IntStream.rangeClosed(port, port + WORKERS).boxed().toList();
            Fuzz fuzz = new Fuzz(ports, report, line -> output.event("fuzz", line));
            if (burst == null) {
                fuzz.run(0, requests, connections);
            } else {
                fuzz.run(burst, 1, 1);
            }
            output.print(report.finish(System.nanoTime() - startNanos), report);
            return report.isClean() ? ExitCode.OK : ExitCode.VIOLATION;
        } finally {
            cluster.stopAll();
        }
    }

    /** Starts a controller and the workers in this process, in place of an earlier cluster in the directory. */
    private RunningCluster start(Path directory, FuzzReport report) {
        if (Files.exists(directory.resolve("cluster.json"))) {
            RunCleanup.deleteAllIn(directory);
        }
        try {
            Settings settings = Settings.of(Role.CLUSTER, Map.of(), Map.of("PARTITIONS", "16"), PropertiesFile.NONE);
            var request = new ClusterRequest(Optional.of(1), Optional.of(WORKERS), Optional.of(port), settings, false);
            var cluster = RunningCluster.prepare(
                    new ClusterDirectory(directory), request, false, new RunningCluster.Events() {
                        @Override
                        public void nodeExited(String id, String line) {
                            report.violation(id + " exited unexpectedly: " + line);
                        }
                    });
            cluster.start();
            return cluster;
        } catch (CommandFailedException refused) {
            throw new IllegalStateException("The cluster cannot start: " + refused.getMessage(), refused);
        }
    }
}
