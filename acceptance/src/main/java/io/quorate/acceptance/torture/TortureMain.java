package io.quorate.acceptance.torture;

import io.quorate.acceptance.harness.ToolCommand;
import io.quorate.acceptance.torture.client.HistoryCheck;
import io.quorate.acceptance.torture.client.HistoryVerdict;
import io.quorate.acceptance.torture.cluster.FaultType;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.platform.failure.ExitCode;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

    @Mixin
    private RunPlan plan = new RunPlan();

    @Option(
            names = "--check",
            paramLabel = "FILE",
            description = "Only checks whether the history in FILE is linearizable.")
    private @Nullable Path check;

    public static void main(String[] arguments) {
        System.exit(commandLine(new TortureMain()).execute(arguments));
    }

    @Override
    public Integer call() {
        if (check != null) {
            HistoryVerdict verdict = HistoryCheck.of(check);
            String violations = verdict.violations().stream()
                    .map("VIOLATION: %s\n"::formatted)
                    .collect(Collectors.joining());
            output.print(violations + verdict.summary(), verdict);
            return violations.isEmpty() ? ExitCode.OK : ExitCode.VIOLATION;
        }
        requireBetween("--minutes", plan.minutes, 0, 24 * 60);
        requireBetween("--clients", plan.clients, 1, 500);
        requireBetween("--loops", plan.loops, 1, 4);
        requireAtLeast("--backup", plan.restores, plan.faults().contains(FaultType.TARGET_AWAY) ? 1 : 0);
        Report report = Torture.run(plan, line -> output.event("torture", line));
        output.print(report.text(), report);
        return report.isClean() ? ExitCode.OK : ExitCode.VIOLATION;
    }
}
