package io.quorate.benchmarks.command;

import io.quorate.benchmarks.cluster.MemoryBenchmark;
import io.quorate.benchmarks.cluster.QueueAgingBenchmark;
import io.quorate.benchmarks.cluster.RemovalBenchmark;
import io.quorate.benchmarks.load.CollectionType;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.StoreKind;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.cli.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import redis.clients.jedis.Jedis;

/** {@code quorate bench collections}: measures very large and long-lived collections. */
@Command(
        name = "collections",
        mixinStandardHelpOptions = true,
        description = {
            "Measures collections that exceed a worker's memory, the removal of a large list, and queues that many"
                    + " elements have passed through.",
            "This takes about 10 minutes and needs an otherwise idle machine."
        })
public final class CollectionsCommand extends ClusterCommand {
    private static final int VALUE_BYTES = 100;
    private static final int WORKERS = 4;
    private static final int SHORT_ELEMENTS = 20_000;
    private static final double SHORT_MULTIPLE = 0.1;

    /** The measurements, each of which has a new cluster. */
    enum Scenario {
        MEMORY,
        REMOVAL,
        AGED_LIST,
        AGED_ZSET;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Option(
            names = "--only",
            paramLabel = "NAME,…",
            split = ",",
            description = "The measurements, from ${COMPLETION-CANDIDATES}. Default: all.")
    private List<Scenario> only = new ArrayList<>();

    @Option(
            names = "--multiple",
            paramLabel = "X",
            defaultValue = "10",
            description = "The size of each collection, as a multiple of MEMORY. Default: 10.")
    private double multiple;

    @Option(
            names = "--elements",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "The size of the list that is removed. Default: 1000000.")
    private int elements;

    @Option(
            names = "--space-timeout",
            paramLabel = "S",
            defaultValue = "30",
            description = "Seconds to wait for the disk space of a removed list. Default: 30.")
    private int spaceTimeout;

    @Option(
            names = "--passed",
            paramLabel = "N",
            defaultValue = "10000000",
            description = "The elements that pass through a queue. Default: 10000000.")
    private int passed;

    @Option(names = "--short", description = "Only checks that the measurements run. Overrides the sizes.")
    private boolean shortRun;

    @Override
    public Integer call() {
        if (shortRun) {
            multiple = SHORT_MULTIPLE;
            elements = SHORT_ELEMENTS;
            passed = SHORT_ELEMENTS;
        }
        if (!(multiple > 0) || elements < 1 || spaceTimeout < 1 || passed < 1) {
            throw usageError("--multiple, --elements, --space-timeout and --passed must be positive.");
        }
        for (Scenario scenario : only.isEmpty() ? List.of(Scenario.values()) : only) {
            progress("Measuring %s…".formatted(scenario));
            try (Workspace workspace = workspace(1, VALUE_BYTES)) {
                switch (scenario) {
                    case MEMORY -> MemoryBenchmark.run(workspace, multiple, this::result);
                    case REMOVAL ->
                        new RemovalBenchmark(start(workspace), workspace.content(), this::result)
                                .run(elements, Duration.ofSeconds(spaceTimeout));
                    case AGED_LIST -> age(workspace, CollectionType.LIST);
                    case AGED_ZSET -> age(workspace, CollectionType.ZSET);
                }
            }
        }
        return ExitCode.OK;
    }

    private void age(Workspace workspace, CollectionType type) {
        try (Jedis redis = start(workspace).connect()) {
            result(new QueueAgingBenchmark(redis, type, Duration.ofMillis(shortRun ? 200 : 2_000)).run(passed));
        }
    }

    private static QuorateStore start(Workspace workspace) {
        return new QuorateStore(workspace, WORKERS, StoreKind.QUORATE);
    }

    private void result(String line) {
        output.event("result", line);
    }
}
