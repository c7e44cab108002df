package io.quorate.acceptance.torture;

import io.quorate.acceptance.harness.ToolCommand;
import io.quorate.acceptance.torture.client.HistoryCheck;
import io.quorate.acceptance.torture.client.HistoryVerdict;
import io.quorate.acceptance.torture.cluster.FaultType;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.platform.failure.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** The entry point of {@code quorate torture}. */
@Command(
        name = "quorate torture",
        description = {
            "Starts a multi-process cluster, injects faults under load, and checks linearizability,"
                    + " durability and recovery.",
            "Exit codes: 0 no violations, 1 could not run, 2 usage error, 3 violations found."
        })
public final class TortureMain extends ToolCommand {

    @Option(
            names = "--minutes",
            paramLabel = "M",
            description = "How long faults are injected, at least until each has had its turn.")
    private double minutes = 3;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "The random seed, which determines the faults, their targets and their timing. Default: random.")
    private @Nullable Long seed;

    @Option(names = "--clients", paramLabel = "C", description = "The number of clients, 1 to 500.")
    private int clients = 24;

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
            description =
                    "The file for the operation history, one JSON object per line. Default:" + " DIR/history.jsonl.")
    private @Nullable Path history;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The HTTP port of the first controller. Workers use the following ports; peer ports are 1000"
                    + " higher, and Redis ports 1000 lower.")
    private int port = 18_000;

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
            showDefaultValue = Visibility.NEVER,
            description = "Runs a continuous backup, then restores and verifies N random restore points. N"
                    + " defaults to 20.")
    private int restores;

    @Option(names = "--loops", paramLabel = "N", description = "The event loops of each worker, 1 to 4.")
    private int loops = 1;

    @Option(
            names = "--check",
            paramLabel = "FILE",
            description = "Only checks whether the history in FILE is linearizable.")
    private @Nullable Path check;

    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    public static CommandLine commandLine() {
        return commandLine(new TortureMain());
    }

    @Override
    public Integer call() {
        Path recorded = check;
        if (recorded != null) {
            HistoryVerdict verdict = HistoryCheck.of(recorded);
            output.print(checked(verdict), verdict);
            return verdict.violations().isEmpty() ? ExitCode.OK : ExitCode.VIOLATION;
        }
        Report report = new Torture(plan(), this::event).run();
        output.print(report.text(), report);
        return report.isClean() ? ExitCode.OK : ExitCode.VIOLATION;
    }

    private static String checked(HistoryVerdict verdict) {
        StringBuilder text = new StringBuilder();
        verdict.violations()
                .forEach(violation ->
                        text.append("VIOLATION: ").append(violation).append('\n'));
        return text.append(verdict.summary()).toString();
    }

    private RunPlan plan() {
        requireBetween("--minutes", minutes, 0, 24 * 60);
        requireBetween("--clients", clients, 1, 500);
        requireBetween("--loops", loops, 1, 4);
        requireAtLeast("--backup", restores, faults.contains(FaultType.TARGET_AWAY) ? 1 : 0);
        Set<FaultType> kinds = faults.isEmpty() ? EnumSet.allOf(FaultType.class) : EnumSet.copyOf(faults);
        if (restores == 0) {
            kinds.remove(FaultType.TARGET_AWAY);
        }
        Path file = history;
        Path directory = data.toAbsolutePath().normalize();
        return new RunPlan(
                orRandom(seed),
                Duration.ofMillis((long) (minutes * 60_000)),
                clients,
                directory,
                file == null ? directory.resolve("history.jsonl") : file.toAbsolutePath(),
                kinds,
                port,
                secure,
                longRequests,
                restores,
                loops);
    }

    private void event(String line) {
        output.event("torture", line);
    }
}
