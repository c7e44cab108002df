package io.quorate.benchmarks.command;

import io.quorate.benchmarks.report.Comparison;
import io.quorate.benchmarks.report.FirstMinute;
import io.quorate.benchmarks.report.MarkdownReport;
import io.quorate.benchmarks.report.Measurement;
import io.quorate.benchmarks.report.ReportFile;
import io.quorate.benchmarks.report.RunDescription;
import io.quorate.benchmarks.report.Series;
import io.quorate.benchmarks.stores.InterleavedRounds;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.Stores;
import io.quorate.benchmarks.stores.Subject;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.wire.Content;
import io.quorate.cli.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench peers}: compares Quorate with etcd and Redis. */
@Command(
        name = "peers",
        mixinStandardHelpOptions = true,
        description = {
            "Starts Quorate, etcd and Redis, puts the same load on each in turn, and reports the ratios.",
            "This takes about 15 minutes and needs an otherwise idle machine."
        })
public final class PeersCommand extends ClusterCommand {
    @Option(names = "--rounds", paramLabel = "N", defaultValue = "3", description = "The number of rounds. Default: 3.")
    private int rounds;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "7",
            description = "Seconds to measure each workload in each round. Default: 7.")
    private int seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            defaultValue = "60",
            description = "Seconds of writes to Quorate between its startup and the first round. Default: 60.")
    private int warmUp;

    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "100000",
            description = "The number of keys. Default: 100000.")
    private int keys;

    @Option(
            names = "--value-bytes",
            paramLabel = "N",
            defaultValue = "100",
            description = "The size of each value. Default: 100.")
    private int valueBytes;

    @Option(
            names = "--only",
            paramLabel = "NAME,…",
            split = ",",
            description = "The configurations to measure, from ${COMPLETION-CANDIDATES}. Default: all.")
    private Set<Subject> only = EnumSet.allOf(Subject.class);

    @Option(
            names = "--load",
            paramLabel = "LOAD,…",
            split = ",",
            description =
                    "The workloads to run, from put:64, put:512, get:64, put:64x16, get:64x16, put:16. Default: all.")
    private List<String> loads = new ArrayList<>();

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "A Markdown file to write the results to. Default: standard output.")
    private @Nullable Path reportFile;

    @Override
    public Integer call() {
        // Multi-process clusters run separately, because idle stores still use CPU and memory.
        Map<Boolean, List<Series>> series = series().stream()
                .collect(Collectors.partitioningBy(one -> one.subject().store().isMultiProcess()));
        int slices = Math.ceilDiv(warmUp, FirstMinute.SLICE_SECONDS);
        try (Workspace workspace = workspace(keys, valueBytes);
                Stores stores = new Stores(workspace, slices, this::progress)) {
            List<Measurement> measurements = new ArrayList<>();
            for (List<Series> together : series.values()) {
                stores.replace(together.stream()
                        .map(one -> one.subject().store())
                        .distinct()
                        .toList());
                measurements.addAll(
                        new InterleavedRounds(stores, this::print).run(together, rounds, Duration.ofSeconds(seconds)));
            }
            report(new MarkdownReport(
                    description(workspace.directory(), stores.versions()),
                    measurements,
                    stores.firstMinutes(),
                    stores.commandLine()));
            return ExitCode.OK;
        }
    }

    private List<Series> series() {
        if (rounds < 1 || seconds < 1 || warmUp < 1 || keys < 10_000 || valueBytes < Content.STAMP_BYTES) {
            throw usageError("--rounds, --seconds and --warm-up must be at least 1, --keys at least 10000, and"
                    + " --value-bytes at least " + Content.STAMP_BYTES + ".");
        }
        List<Series> series = Comparison.series(one -> only.contains(one.subject())
                && (loads.isEmpty() || loads.contains(one.load().toString())));
        if (series.isEmpty()) {
            throw usageError("--only and --load leave nothing to compare: try --only quorate,redis.");
        }
        return series;
    }

    private void print(Measurement one) {
        output.print(
                "%d  %-42s %s   %.0f µs CPU"
                        .formatted(
                                one.round(),
                                one.series().subject().title(),
                                one.result().text(),
                                one.cpuMicros()),
                one);
    }

    private RunDescription description(Path directory, List<String> versions) {
        String command = "./quorate bench peers --rounds %d --seconds %d --warm-up %d --keys %d --value-bytes %d"
                        .formatted(rounds, seconds, warmUp, keys, valueBytes)
                + optionText("--only", only.size() == Subject.values().length ? List.of() : only)
                + optionText("--load", loads);
        return new RunDescription(
                LocalDate.now(ZoneOffset.UTC),
                Machine.text(directory),
                versions,
                command,
                rounds,
                seconds,
                keys,
                valueBytes);
    }

    static String optionText(String option, Collection<?> values) {
        return values.isEmpty()
                ? ""
                : " " + option + " " + values.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private void report(MarkdownReport report) {
        Path file = reportFile;
        if (file == null) {
            output.event("report", report.text());
        } else {
            new ReportFile(file).write(report);
            output.event("report", "Wrote the results to " + file + ".");
        }
    }
}
