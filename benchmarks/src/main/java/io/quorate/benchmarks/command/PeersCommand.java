package io.quorate.benchmarks.command;

import io.quorate.benchmarks.report.PeersReport;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.PeersBenchmark;
import io.quorate.benchmarks.stores.PeersWorkload;
import io.quorate.benchmarks.stores.Reference;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** {@code quorate bench peers}: compares Quorate with other stores, or with other builds. */
@Command(
        name = "peers",
        description = {
            "Puts the same loads on Quorate, on Valkey or Redis and on etcd in turn, and reports the ratios.",
            "This needs an otherwise idle machine. BullMQ needs Node.js and npm."
        })
public final class PeersCommand extends ClusterCommand {
    private static final int SHORT_COUNT = 5_000;

    @Option(names = "--rounds", paramLabel = "N", description = "The number of rounds.")
    private int rounds = 3;

    @Option(names = "--seconds", paramLabel = "S", description = "Seconds to measure each workload in each round.")
    private int seconds = 3;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            description = "Seconds for which each build runs each workload before the first round. After its startup,"
                    + " it also receives writes for twice as long.")
    private int warmUp = 10;

    @Option(names = "--keys", paramLabel = "N", description = "The number of keys.")
    private int keys = 100_000;

    @Option(names = "--short", description = "Only checks that the workloads run. Overrides the counts and durations.")
    private boolean shortRun;

    @Option(
            names = "--only",
            paramLabel = "NAME,…",
            split = ",",
            showDefaultValue = Visibility.NEVER,
            description = "The workloads to run, from ${COMPLETION-CANDIDATES}. Default: all.")
    private List<PeersWorkload> only = List.of(PeersWorkload.values());

    @Option(
            names = "--with",
            paramLabel = "NAME,…",
            split = ",",
            showDefaultValue = Visibility.NEVER,
            description = "What to compare with, from ${COMPLETION-CANDIDATES}. Default: all, or none with --baseline.")
    private List<Reference> references = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "DIR",
            showDefaultValue = Visibility.NEVER,
            description = "An earlier build to compare with: a directory that contains bin/quorate. May be repeated.")
    private List<Path> baselines = new ArrayList<>();

    @Override
    public Integer call() {
        if (shortRun) {
            rounds = 1;
            seconds = 1;
            warmUp = 1;
            keys = SHORT_COUNT;
        }
        requireAtLeast("--rounds", rounds, 1);
        requireAtLeast("--seconds", seconds, 1);
        requireAtLeast("--warm-up", warmUp, 1);
        requireAtLeast("--keys", keys, 1);
        PeersBenchmark.Plan plan = new PeersBenchmark.Plan(
                baselines.stream()
                        .map(baseline -> launcher("--baseline", baseline))
                        .toList(),
                references.isEmpty() && baselines.isEmpty() ? EnumSet.allOf(Reference.class) : Set.copyOf(references),
                rounds,
                Duration.ofSeconds(seconds),
                Duration.ofSeconds(warmUp));
        List<PeersReport.Sample> samples = new ArrayList<>();
        try (Workspace workspace = workspace(keys, VALUE_BYTES)) {
            PeersBenchmark benchmark = new PeersBenchmark(workspace, plan, this::progress, sample -> {
                output.print(sample.text(), sample);
                samples.add(sample);
            });
            List<String> versions = benchmark.run(EnumSet.copyOf(only));
            output.event("report", new PeersReport(description(workspace.directory(), versions), samples).text());
            return ExitCode.OK;
        }
    }

    private String description(Path directory, List<String> versions) {
        return "Measured with `./quorate bench peers --rounds %d --seconds %d --warm-up %d --keys %d`.\n\n- Machine: %s\n- %s"
                .formatted(rounds, seconds, warmUp, keys, Machine.text(directory), String.join("\n- ", versions));
    }
}
