package io.quorate.acceptance.fuzz;

import io.quorate.acceptance.CommandLines;
import io.quorate.cli.command.Output;
import io.quorate.node.logging.LogSetup;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The entry point of {@code quorate fuzz}. */
@Command(
        name = "quorate fuzz",
        mixinStandardHelpOptions = true,
        description = {
            "Starts a cluster, sends it random HTTP requests, and verifies the responses and the stored" + " data.",
            "Exit codes: 0 no violations, 1 could not run, 2 usage error, 3 violations found."
        })
public final class FuzzMain implements Callable<Integer> {
    /** The exit code of a run that found violations. */
    static final int VIOLATION = 3;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--requests",
            paramLabel = "N",
            defaultValue = "100000",
            description = "The minimum number of requests. Default: 100000.")
    private long requests;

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

    @Option(
            names = "--connections",
            paramLabel = "N",
            defaultValue = "64",
            description = "The number of concurrent connections, 1 to 1000. Default: 64.")
    private int connections;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "quorate-data/fuzz",
            description = "The cluster directory. Data of an earlier run is deleted. Default: ./quorate-data/fuzz.")
    private Path data = Path.of("");

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "19000",
            description = "The HTTP port of the controller. Workers use the following ports; peer ports are 1000"
                    + " higher. Default: 19000.")
    private int port;

    @Mixin
    private Output output = new Output();

    private final boolean ownsJvm;

    /** @param ownsJvm whether this run owns the JVM and may redirect its log to the cluster directory */
    FuzzMain(boolean ownsJvm) {
        this.ownsJvm = ownsJvm;
    }

    public static void main(String[] arguments) {
        System.exit(commandLine(true).execute(arguments));
    }

    static CommandLine commandLine(boolean ownsJvm) {
        return CommandLines.of(new FuzzMain(ownsJvm));
    }

    @Override
    public Integer call() {
        if (requests < 1 || connections < 1 || connections > 1_000) {
            throw new ParameterException(
                    spec.commandLine(), "--requests must be at least 1, and --connections between 1 and 1000.");
        }
        Path directory = data.toAbsolutePath().normalize();
        if (ownsJvm) {
            LogSetup.selectWithFile("text", "warn", directory.resolve("log.txt"));
        }
        Long givenSeed = seed;
        FuzzReport report = run(directory, givenSeed == null ? System.nanoTime() & Integer.MAX_VALUE : givenSeed);
        output.print(report.text(), report);
        return report.isClean() ? 0 : VIOLATION;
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
