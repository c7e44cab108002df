package io.quorate.benchmarks.command;

import io.quorate.benchmarks.report.RedisReport;
import io.quorate.benchmarks.report.RunDescription;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.RedisBenchmark;
import io.quorate.benchmarks.stores.RedisWorkload;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.cli.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench redis}: measures the workloads that are typical of Redis clients. */
@Command(
        name = "redis",
        mixinStandardHelpOptions = true,
        description = {
            "Compares pipelines, scripts, collections and BullMQ with Valkey or Redis, SET, GET, MSET and MGET with earlier builds,"
                    + " large collections with small ones, and transactions with etcd. Measures the latency of pub/sub, BLPOP and locks.",
            "This takes about 15 minutes and needs an otherwise idle machine. BullMQ needs Node.js and npm."
        })
public final class RedisCommand extends ClusterCommand {
    private static final int VALUE_BYTES = 100;
    private static final int SHORT_COUNT = 5_000;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "3", description = "The number of rounds. Default: 3.")
    private int rounds;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "3",
            description = "Seconds to measure each workload in each round. Default: 3.")
    private int seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            defaultValue = "10",
            description = "Seconds for which each build runs each workload before the first round. After its startup,"
                    + " it also receives writes for twice as long. Default: 10.")
    private int warmUp;

    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "100000",
            description = "The number of keys. Default: 100000.")
    private int keys;

    @Option(
            names = "--elements",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "The size of a large collection. Default: 1000000.")
    private int elements;

    @Option(names = "--short", description = "Only checks that the workloads run. Overrides the counts and durations.")
    private boolean shortRun;

    @Option(
            names = "--only",
            paramLabel = "NAME,…",
            split = ",",
            description = "The workloads to run, from ${COMPLETION-CANDIDATES}. Default: all.")
    private List<RedisWorkload> only = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "DIR",
            description = "An earlier build to compare with: a directory that contains bin/quorate. May be repeated.")
    private List<Path> baselines = new ArrayList<>();

    @Override
    public Integer call() {
        if (shortRun) {
            rounds = 1;
            seconds = 1;
            warmUp = 1;
            keys = SHORT_COUNT;
            elements = SHORT_COUNT;
        }
        if (rounds < 1 || seconds < 1 || warmUp < 1 || elements < 1 || keys < 1) {
            throw usageError("--rounds, --seconds, --warm-up, --elements and --keys must be at least 1.");
        }
        RedisBenchmark.Plan plan = new RedisBenchmark.Plan(
                baselines.stream().map(this::launcher).toList(),
                rounds,
                Duration.ofSeconds(seconds),
                Duration.ofSeconds(warmUp),
                elements);
        List<RedisReport.Sample> samples = new ArrayList<>();
        try (Workspace workspace = workspace(keys, VALUE_BYTES)) {
            RedisBenchmark benchmark = new RedisBenchmark(workspace, plan, this::progress, sample -> {
                output.print(sample.text(), sample);
                samples.add(sample);
            });
            List<String> versions =
                    benchmark.run(only.isEmpty() ? EnumSet.allOf(RedisWorkload.class) : EnumSet.copyOf(only));
            output.event("report", new RedisReport(description(workspace.directory(), versions), samples).text());
            return ExitCode.OK;
        }
    }

    private Path launcher(Path baseline) {
        Path launcher = baseline.toAbsolutePath().resolve("bin/quorate");
        if (!Files.isExecutable(launcher)) {
            throw usageError(
                    "--baseline must be a directory that contains bin/quorate, but " + baseline + " does not.");
        }
        return launcher;
    }

    private RunDescription description(Path directory, List<String> versions) {
        String command = "./quorate bench redis --rounds %d --seconds %d --warm-up %d --keys %d --elements %d"
                        .formatted(rounds, seconds, warmUp, keys, elements)
                + PeersCommand.optionText("--only", only)
                + " --baseline DIR".repeat(baselines.size());
        return new RunDescription(
                LocalDate.now(ZoneOffset.UTC),
                Machine.text(directory),
                versions,
                command,
                rounds,
                seconds,
                keys,
                VALUE_BYTES);
    }
}
