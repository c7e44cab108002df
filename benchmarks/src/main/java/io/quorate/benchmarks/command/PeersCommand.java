package io.quorate.benchmarks.command;

import io.quorate.api.Limits;
import io.quorate.benchmarks.cluster.DiskUsage;
import io.quorate.benchmarks.report.PeersReport;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.PeersBenchmark;
import io.quorate.benchmarks.stores.PeersWorkload;
import io.quorate.benchmarks.stores.Setup;
import io.quorate.benchmarks.stores.SyncLatency;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.wire.Content;
import io.quorate.platform.failure.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** {@code quorate bench peers}: compares Quorate with other stores, or with other builds. */
@Command(
        name = "peers",
        description = {
            "Puts the same loads on 'quorate serve', on Valkey or Redis and on etcd in turn, and reports the ratios.",
            "This needs an otherwise idle machine. BullMQ needs Node.js and npm."
        })
public final class PeersCommand extends ComparisonCommand {
    @Option(names = "--keys", paramLabel = "N", description = "The number of keys.")
    private int keys = 100_000;

    @Option(names = "--value-bytes", paramLabel = "N", description = "The size of a value or a document.")
    private int valueBytes = VALUE_BYTES;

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
            description = "The stores, from ${COMPLETION-CANDIDATES}. Default: those of each workload, or durable with"
                    + " --baseline.")
    private List<Setup> setups = List.of();

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Default: 1 for set-1, zadd-64x16 and JSON, and otherwise 3.",
            showDefaultValue = Visibility.NEVER)
    private @Nullable Integer nodes;

    @Option(
            names = "--baseline",
            paramLabel = "DIR",
            showDefaultValue = Visibility.NEVER,
            description = "An earlier build to compare with: a directory that contains bin/quorate. May be repeated.")
    private List<Path> baselines = new ArrayList<>();

    public PeersCommand() {
        super(3, 3, 20);
    }

    @Override
    public Integer call() {
        SyncLatency latency = checkOptions();
        requireAtLeast("--keys", keys, 1);
        requireBetween("--value-bytes", valueBytes, Content.STAMP_BYTES, Limits.MAX_VALUE_BYTES);
        requireBetween("--nodes", Objects.requireNonNullElse(nodes, 1), 1, MAX_NODES);
        PeersBenchmark.Plan plan = new PeersBenchmark.Plan(
                baselines.stream()
                        .map(baseline -> launcher("--baseline", baseline))
                        .toList(),
                setups.isEmpty() && !baselines.isEmpty()
                        ? List.of(Setup.DURABLE)
                        : setups.stream().distinct().toList(),
                rounds,
                Duration.ofSeconds(seconds),
                Duration.ofSeconds(warmUp));
        List<PeersReport.Sample> samples = new ArrayList<>();
        EnumSet.copyOf(only).stream()
                .collect(Collectors.groupingBy(workload -> Objects.requireNonNullElse(nodes, workload.nodes)))
                .forEach((count, workloads) -> {
                    try (Workspace workspace = workspace(keys, valueBytes, latency)) {
                        progress(Machine.text(workspace.directory()) + latency.text());
                        new PeersBenchmark(workspace, plan, count, this::progress, sample -> {
                                    output.print(sample.text(), sample);
                                    samples.add(sample);
                                })
                                .run(workloads);
                        progress("%,d MiB on disk".formatted(DiskUsage.bytes(workspace.directory()) >> 20));
                    }
                });
        output.event("report", "\n" + new PeersReport(samples).text());
        return ExitCode.OK;
    }
}
