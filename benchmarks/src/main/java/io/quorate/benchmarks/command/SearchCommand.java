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
        mixinStandardHelpOptions = true,
        description = {
            "Compares searches on 'quorate serve' with Kvrocks and pgvector.",
            "Also measures writes to an index, its build, and a failover."
        })
public final class SearchCommand extends ClusterCommand {
    private static final int MAX_DOCUMENTS = 100_000_000;
    private static final int MIN_VECTORS = 100;

    /** The most that pgvector can index. */
    private static final int MAX_DIMENSIONS = 2_000;

    private static final int VALUE_BYTES = 100;

    enum Part {
        filters,
        vectors,
        writes,
        build,
        failover
    }

    @Option(
            names = "--only",
            paramLabel = "PART",
            split = ",",
            description = "Run only these parts: ${COMPLETION-CANDIDATES}.")
    private List<Part> parts = List.of(Part.values());

    @Option(names = "--documents", paramLabel = "N", defaultValue = "1000000", description = "Default: 1000000.")
    private int documents;

    @Option(names = "--vectors", paramLabel = "N", defaultValue = "100000", description = "Default: 100000.")
    private int vectors;

    @Option(names = "--dimensions", paramLabel = "N", defaultValue = "768", description = "Of a vector. Default: 768.")
    private int dimensions;

    @Option(names = "--seconds", paramLabel = "N", defaultValue = "5", description = "Of one round. Default: 5.")
    private int seconds;

    @Override
    public Integer call() {
        if (documents < 1 || documents > MAX_DOCUMENTS || documents % SearchPlan.MATCHES != 0) {
            throw usageError("--documents must be a positive multiple of %d, and at most %d."
                    .formatted(SearchPlan.MATCHES, MAX_DOCUMENTS));
        }
        if (vectors < MIN_VECTORS || dimensions < 2 || dimensions > MAX_DIMENSIONS || seconds < 1) {
            throw usageError("--vectors must be at least %d, --dimensions between 2 and %d, and --seconds at least 1."
                    .formatted(MIN_VECTORS, MAX_DIMENSIONS));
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
