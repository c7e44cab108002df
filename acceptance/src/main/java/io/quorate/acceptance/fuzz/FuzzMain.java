package io.quorate.acceptance.fuzz;

import io.quorate.acceptance.harness.ToolCommand;
import io.quorate.node.logging.LogSetup;
import io.quorate.platform.failure.ExitCode;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The entry point of {@code quorate fuzz}. */
@Command(
        name = "quorate fuzz",
        description = {
            "Starts a cluster, sends it random HTTP requests, and verifies the responses and the stored" + " data.",
            "Exit codes: 0 no violations, 1 could not run, 2 usage error, 3 violations found."
        })
public final class FuzzMain extends ToolCommand {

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
        System.exit(commandLine(true).execute(arguments));
    }

    static CommandLine commandLine(boolean ownsJvm) {
        return commandLine(new FuzzMain(ownsJvm));
    }

    @Override
    public Integer call() {
        requireAtLeast("--requests", (double) requests, 1);
        requireBetween("--connections", connections, 1, 1_000);
        Path directory = data.toAbsolutePath().normalize();
        if (ownsJvm) {
            LogSetup.selectWithFile("text", "warn", directory.resolve("log.txt"));
        }

        FuzzReport report = run(directory, orRandom(seed));
        output.print(report.text(), report);
        return report.isClean() ? ExitCode.OK : ExitCode.VIOLATION;
    }

    private FuzzReport run(Path directory, long runSeed) {
        FuzzStatistics statistics = new FuzzStatistics();
        try (FuzzedCluster cluster = new FuzzedCluster(directory, port, statistics::violation)) {
            Long only = burst;
            Fuzz fuzz = new Fuzz(cluster, runSeed, only == null ? connections : 1, statistics, this::event);
            event("seed " + runSeed + ", the cluster is ready");
            return only == null ? fuzz.run(0, requests) : fuzz.run(only, 1);
        }
    }

    private void event(String line) {
        output.event("fuzz", line);
    }
}
