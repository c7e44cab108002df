package io.quorate.benchmarks.command;

import io.quorate.benchmarks.report.Summary;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.StartupBenchmark;
import io.quorate.benchmarks.stores.StartupBenchmark.Run;
import io.quorate.benchmarks.stores.StartupBenchmark.Subject;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench startup}: the startup time of a single node, and its memory at rest. */
@Command(
        name = "startup",
        description = {
            "Starts and restarts 'serve', 'redis-server' with a password, and 'up --workers 1' in turn.",
            "Reports the median time until the first write, the memory at rest, and the time to shut down."
        })
public final class StartupCommand extends ClusterCommand {
    private static final int MAX_ROUNDS = 100;

    @Option(names = "--rounds", paramLabel = "N")
    private int rounds = 5;

    @Option(
            names = "--idle",
            paramLabel = "S",
            description = "Seconds between the first write and the measurement of memory.")
    private int idleSeconds = 40;

    @Option(
            names = "--baseline",
            paramLabel = "DIR",
            description = "Take 'up' from this build, with its AOT cache if it has one.")
    private @Nullable Path baseline;

    @Option(names = "--load", paramLabel = "KEYS", description = "Instead, time the load of a dump.rdb beside Valkey.")
    private int loadedKeys;

    @Override
    public Integer call() {
        requireBetween("--rounds", rounds, 1, MAX_ROUNDS);
        requireAtLeast("--idle", idleSeconds, 0);
        requireAtLeast("--load", loadedKeys, 0);
        if (loadedKeys > 0) {
            return load();
        }
        Optional<Path> other = Optional.ofNullable(baseline).map(build -> launcher("--baseline", build));
        Map<String, List<Run>> rows = new LinkedHashMap<>();
        for (int round = 1; round <= rounds; round++) {
            try (Workspace workspace = workspace(1, VALUE_BYTES)) {
                progress("Round " + round + (round == 1 ? "; " + Machine.text(workspace.directory()) : ""));
                for (Subject subject : Subject.values()) {
                    var benchmark = new StartupBenchmark(workspace, subject, other.filter(_ -> subject == Subject.UP));
                    for (String start : List.of("First", "Restart")) {
                        rows.computeIfAbsent("`" + subject + "` | " + start, _ -> new ArrayList<>())
                                .add(benchmark.run(Duration.ofSeconds(idleSeconds)));
                    }
                }
            }
        }
        output.event("report", table(rows));
        return ExitCode.OK;
    }

    private int load() {
        output.event("report", "| Strings | Valkey, s | Quorate, s | Ratio |\n|---|---|---|---|");
        for (int run = 0; run < 2 * rounds; run++) {
            try (Workspace workspace = workspace(1, VALUE_BYTES)) {
                List<Double> seconds = StartupBenchmark.takeOver(workspace, loadedKeys, run >= rounds);
                output.event(
                        "report",
                        String.format(
                                Locale.ROOT,
                                "| %s TTLs | %.1f | %.1f | %.2f |",
                                run >= rounds ? "With" : "Without",
                                seconds.getFirst(),
                                seconds.getLast(),
                                seconds.getLast() / seconds.getFirst()));
            }
        }
        return ExitCode.OK;
    }

    private static String table(Map<String, List<Run>> rows) {
        StringBuilder table = new StringBuilder(
                "\n| Command | Start | First write, ms | CPU time, ms | RSS, MiB | Anonymous, MiB | Shutdown, ms |"
                        + "\n|---|---|---|---|---|---|---|");
        List<ToDoubleFunction<Run>> columns =
                List.of(Run::writeMillis, Run::cpuMillis, Run::rssMebibytes, Run::anonymousMebibytes, Run::stopMillis);
        rows.forEach((title, runs) -> {
            table.append("\n| ").append(title).append(" |");
            for (ToDoubleFunction<Run> column : columns) {
                table.append(String.format(
                        Locale.ROOT, " %,.0f |", Summary.of(runs, column).median()));
            }
        });
        return table.toString();
    }
}
