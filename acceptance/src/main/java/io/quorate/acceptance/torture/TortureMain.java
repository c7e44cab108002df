package io.quorate.acceptance.torture;

import io.quorate.acceptance.CommandLines;
import io.quorate.acceptance.torture.client.HistoryCheck;
import io.quorate.acceptance.torture.client.HistoryVerdict;
import io.quorate.acceptance.torture.cluster.FaultType;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.cli.command.Output;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The entry point of {@code quorate torture}. */
@Command(
        name = "quorate torture",
        mixinStandardHelpOptions = true,
        description = {
            "Starts a multi-process cluster, injects faults under load, and checks linearizability,"
                    + " durability and recovery.",
            "Exit codes: 0 no violations, 1 could not run, 2 usage error, 3 violations found."
        })
public final class TortureMain implements Callable<Integer> {
    /** The exit code of a run that found violations. */
    public static final int VIOLATION = 3;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--minutes",
            paramLabel = "M",
            defaultValue = "3",
            description = "How long faults are injected, at least until each has had its turn. Default: 3.")
    private double minutes;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "The random seed, which determines the faults, their targets and their timing. Default: random.")
    private @Nullable Long seed;

    @Option(
            names = "--clients",
            paramLabel = "C",
            defaultValue = "24",
            description = "The number of clients, 1 to 500. Default: 24.")
    private int clients;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "quorate-data/torture",
            description = "The cluster directory. Data of an earlier run is deleted. Default: ./quorate-data/torture.")
    private Path data = Path.of("");

    @Option(
            names = "--faults",
            paramLabel = "KIND,…",
            split = ",",
            description =
                    "The faults to inject: kill, kill-all, kill-controller, pause, pause-controller, lose-disk,"
                            + " old-disk, restart, cut, fill-disk, slow-disk, packet-loss, and (with --backup) target-away. Default: all.")
    private List<String> faults = new ArrayList<>();

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description =
                    "The file for the operation history, one JSON object per line. Default:" + " DIR/history.jsonl.")
    private @Nullable Path history;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "18000",
            description = "The HTTP port of the first controller. Workers use the following ports; peer ports are 1000"
                    + " higher, and Redis ports 1000 lower. Default: 18000.")
    private int port;

    @Option(
            names = "--secure",
            description = "Clients authenticate over TLS while the security mode is switched on and off.")
    private boolean secure;

    @Option(
            names = "--long-requests",
            description = "Clients also send several long requests at a time to one database.")
    private boolean longRequests;

    @Option(
            names = "--backup",
            paramLabel = "N",
            arity = "0..1",
            fallbackValue = "20",
            description = "Runs a continuous backup, then restores and verifies N random restore points. N"
                    + " defaults to 20.")
    private int restores;

    @Option(
            names = "--loops",
            paramLabel = "N",
            defaultValue = "1",
            description = "The event loops of each worker, 1 to 4. Default: 1.")
    private int loops;

    @Option(
            names = "--check",
            paramLabel = "FILE",
            description = "Only checks whether the history in FILE is linearizable.")
    private @Nullable Path check;

    @Mixin
    private Output output = new Output();

    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    public static CommandLine commandLine() {
        return CommandLines.of(new TortureMain());
    }

    @Override
    public Integer call() {
        Path recorded = check;
        if (recorded != null) {
            HistoryVerdict verdict = HistoryCheck.of(recorded);
            output.print(checked(verdict), verdict);
            return verdict.violations().isEmpty() ? 0 : VIOLATION;
        }
        Report report = new Torture(plan(), this::event).run();
        output.print(report.text(), report.json());
        return report.isClean() ? 0 : VIOLATION;
    }

    private static String checked(HistoryVerdict verdict) {
        StringBuilder text = new StringBuilder();
        verdict.violations()
                .forEach(violation ->
                        text.append("VIOLATION: ").append(violation).append('\n'));
        return text.append(verdict.summary()).toString();
    }

    private RunPlan plan() {
        if (minutes < 0 || minutes > 24 * 60 || clients < 1 || clients > 500) {
            throw new ParameterException(
                    spec.commandLine(), "--minutes must be between 0 and 1440, and --clients between 1 and 500.");
        }
        if (restores < 0 || (restores == 0 && faults.contains(FaultType.TARGET_AWAY.cliName()))) {
            throw new ParameterException(
                    spec.commandLine(), "--backup must be positive, and the fault target-away requires it.");
        }
        if (loops < 1 || loops > 4) {
            throw new ParameterException(spec.commandLine(), "--loops must be between 1 and 4.");
        }
        Long givenSeed = seed;
        Path file = history;
        Path directory = data.toAbsolutePath().normalize();
        return new RunPlan(
                givenSeed == null ? System.nanoTime() & Integer.MAX_VALUE : givenSeed,
                Duration.ofMillis((long) (minutes * 60_000)),
                clients,
                directory,
                file == null ? directory.resolve("history.jsonl") : file.toAbsolutePath(),
                kinds(),
                port,
                secure,
                longRequests,
                restores,
                loops);
    }

    private Set<FaultType> kinds() {
        if (faults.isEmpty()) {
            return restores > 0
                    ? EnumSet.allOf(FaultType.class)
                    : EnumSet.complementOf(EnumSet.of(FaultType.TARGET_AWAY));
        }
        return faults.stream()
                .map(text -> FaultType.named(text)
                        .orElseThrow(() -> new ParameterException(
                                spec.commandLine(),
                                "Unknown fault '" + text + "'. Valid faults: "
                                        + Arrays.stream(FaultType.values())
                                                .map(FaultType::cliName)
                                                .collect(Collectors.joining(", "))
                                        + ".")))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(FaultType.class)));
    }

    private void event(String line) {
        output.event("torture", line);
    }
}
