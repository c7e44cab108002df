package io.quorate.benchmarks.command;

import io.quorate.benchmarks.load.LargeOperation;
import io.quorate.benchmarks.report.LargeReport;
import io.quorate.benchmarks.stores.LargeBenchmark;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.util.EnumSet;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench large}: how long large commands take, and how long others wait for them. */
@Command(
        name = "large",
        description = {
            "Compares large commands in 'quorate up' and in Valkey, and measures short commands on other keys meanwhile.",
            "It needs Valkey or Redis."
        })
public final class LargeCommand extends ClusterCommand {

    /** Every trim must have something to remove. */
    private static final int MIN_SIZE = 3 * LargeOperation.KEPT;

    enum Cache {
        cached,
        uncached,
        both
    }

    @Option(
            names = "--size",
            paramLabel = "N",
            description = "The number of keys or elements. Large strings grow in proportion.")
    private int size = 300_000;

    @Option(names = "--only", paramLabel = "NAME,…", split = ",", description = "The commands to run.")
    private List<LargeOperation> only = List.of(LargeOperation.values());

    @Option(names = "--cache", paramLabel = "cached|uncached|both", description = "The state of Quorate's data.")
    private Cache cache = Cache.both;

    @Option(names = "--rounds", paramLabel = "N", description = "How often each command is measured.")
    private int rounds = 1;

    @Option(
            names = "--warm-ups",
            paramLabel = "N",
            description = "How often the commands run on other data after Quorate has started.")
    private int warmUps = 3;

    @Override
    public Integer call() {
        requireAtLeast("--size", size, MIN_SIZE);
        requireAtLeast("--rounds", rounds, 1);
        requireAtLeast("--warm-ups", warmUps, 0);
        LargeBenchmark.Plan plan = new LargeBenchmark.Plan(
                List.copyOf(EnumSet.copyOf(only)),
                size,
                rounds,
                warmUps,
                cache != Cache.uncached,
                cache != Cache.cached);
        LargeReport report = new LargeReport();
        List<String> failures;
        try (Workspace workspace = workspace(1, VALUE_BYTES)) {
            progress(Machine.text(workspace.directory()));
            failures = new LargeBenchmark(workspace, plan, this::progress, sample -> {
                        report.add(sample);
                        output.print(sample.text(), sample);
                    })
                    .run();
        }
        output.event("report", "\n" + report.table());
        failures.forEach(output::note);
        return failures.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
}
