package io.quorate.benchmarks.command;

import io.quorate.benchmarks.search.BuildBenchmark;
import io.quorate.benchmarks.search.FilterBenchmark;
import io.quorate.benchmarks.search.SearchFailoverBenchmark;
import io.quorate.benchmarks.search.SearchPlan;
import io.quorate.benchmarks.search.VectorBenchmark;
import io.quorate.benchmarks.search.WriteBenchmark;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench search}: the speed of searches, and the costs of an index. */
@Command(
        name = "search",
        description = {
            "Compares searches on 'quorate serve' with Kvrocks and pgvector.",
            "Also measures writes to an index, its build, and a failover."
        })
public final class SearchCommand extends ClusterCommand {
    private static final int MAX_DOCUMENTS = 100_000_000;
    private static final int MIN_VECTORS = 100;

    /** The most that pgvector can index. */
    private static final int MAX_DIMENSIONS = 2_000;

    enum Part {
        filters,
        vectors,
        writes,
        build,
        failover
    }

    @Option(names = "--only", paramLabel = "PART", split = ",", description = "The parts to run.")
    private List<Part> parts = List.of(Part.values());

    @Option(names = "--documents", paramLabel = "N")
    private int documents = 1_000_000;

    @Option(names = "--vectors", paramLabel = "N")
    private int vectors = 100_000;

    @Option(names = "--dimensions", paramLabel = "N", description = "Of a vector.")
    private int dimensions = 768;

    @Option(names = "--seconds", paramLabel = "N", description = "Of one round.")
    private int seconds = 5;

    @Override
    public Integer call() {
        requireBetween("--documents", documents, 1, MAX_DOCUMENTS);
        requireAtLeast("--vectors", vectors, MIN_VECTORS);
        requireBetween("--dimensions", dimensions, 2, MAX_DIMENSIONS);
        requireAtLeast("--seconds", seconds, 1);
        if (documents % SearchPlan.MATCHES != 0) {
            throw usageError("--documents must be a multiple of " + SearchPlan.MATCHES + ".");
        }
        SearchPlan plan = new SearchPlan(
                documents, vectors, dimensions, Duration.ofSeconds(seconds), line -> output.event("report", line));
        for (Part part : parts) {
            try (Workspace workspace = workspace(1, VALUE_BYTES)) {
                progress("%n%s: %s".formatted(part, Machine.text(workspace.directory())));
                switch (part) {
                    case filters -> FilterBenchmark.run(workspace, plan);
                    case vectors -> VectorBenchmark.run(workspace, plan);
                    case writes -> WriteBenchmark.run(workspace, plan);
                    case build -> BuildBenchmark.run(workspace, plan);
                    case failover -> SearchFailoverBenchmark.run(workspace, plan);
                }
            }
        }
        return ExitCode.OK;
    }
}
