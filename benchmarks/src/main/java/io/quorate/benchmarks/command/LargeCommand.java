package io.quorate.benchmarks.command;

import io.quorate.benchmarks.load.LargeOperation;
import io.quorate.benchmarks.load.ShortCommands;
import io.quorate.benchmarks.report.LargeReport;
import io.quorate.benchmarks.stores.LargeBenchmark;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench large}: how long large commands take, and how long others wait for them. */
@Command(
        name = "large",
        mixinStandardHelpOptions = true,
        description = {
            "Compares large commands in 'quorate up' and in Valkey, and measures short commands on other keys meanwhile.",
            "It needs Valkey or Redis."
        })
public final class LargeCommand extends ClusterCommand {
    private static final int VALUE_BYTES = 100;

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
            defaultValue = "300000",
            description = "The number of keys or elements. Large strings grow in proportion. Default: 300000.")
    private int size;

    @Option(
            names = "--only",
            paramLabel = "NAME,…",
            split = ",",
            description = "The commands: ${COMPLETION-CANDIDATES}. Default: all.")
    private List<LargeOperation> only = new ArrayList<>();

    @Option(
            names = "--cache",
            paramLabel = "cached|uncached|both",
            defaultValue = "both",
            description = "The state of Quorate's data. Default: both.")
    private Cache cache = Cache.both;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "1",
            description = "How often each command is measured. Default: 1.")
    private int rounds;

    @Option(
            names = "--warm-ups",
            paramLabel = "N",
            defaultValue = "3",
            description = "How often the commands run on other data after Quorate has started. Default: 3.")
    private int warmUps;

    @Option(
            names = "--window",
            paramLabel = "S",
            defaultValue = "2",
            description =
                    "The least number of seconds for which short commands are measured from the start of a removal. Default: 2.")
    private int windowSeconds;

    @Override
    public Integer call() {
        if (size < MIN_SIZE || rounds < 1 || warmUps < 0 || windowSeconds < 1) {
            throw usageError("--size must be at least " + MIN_SIZE
                    + ", --rounds and --window at least 1, and --warm-ups at least 0.");
        }
        LargeBenchmark.Plan plan = new LargeBenchmark.Plan(
                Stream.of(LargeOperation.values())
                        .filter(operation -> only.isEmpty() || only.contains(operation))
                        .toList(),
                size,
                rounds,
                warmUps,
                cache != Cache.uncached,
                cache != Cache.cached,
                Duration.ofSeconds(windowSeconds));
        LargeReport report = new LargeReport();
        List<String> failures;
        try (Workspace workspace = workspace(ShortCommands.KEYS, VALUE_BYTES)) {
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
