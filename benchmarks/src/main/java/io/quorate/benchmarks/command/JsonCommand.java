package io.quorate.benchmarks.command;

import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.report.Summary;
import io.quorate.benchmarks.stores.KvrocksStore;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.ServeStore;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.wire.CommandCodec;
import io.quorate.platform.failure.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench json}: the rates of JSON commands, beside those of Kvrocks and of strings. */
@Command(
        name = "json",
        description = "Compares JSON commands on 'quorate serve' with Kvrocks, and with SET and GET of the same bytes.")
public final class JsonCommand extends ClusterCommand {
    private static final int KEYS = 10_000;

    @Option(names = "--bytes", paramLabel = "N", description = "Of a document.")
    private int bytes = 1000;

    @Option(names = "--seconds", paramLabel = "N", description = "Of one round.")
    private int seconds = 2;

    @Option(names = "--rounds", paramLabel = "N", description = "After as many that warm up.")
    private int rounds = 3;

    @Override
    public Integer call() {
        requireBetween("--bytes", bytes, 100, 100_000);
        requireAtLeast("--seconds", seconds, 1);
        requireAtLeast("--rounds", rounds, 1);
        String document = document();
        List<String> set = List.of("SET", document);
        List<String> setDocument = List.of("JSON.SET", "$", document);
        try (Workspace workspace = workspace(KEYS, bytes);
                Store quorate = ServeStore.start(workspace, 1);
                Store kvrocks = KvrocksStore.start(workspace, true)) {
            progress(quorate.version() + "; " + kvrocks.version() + "; " + Machine.text(workspace.directory()));
            generator(quorate, set).fill(Load.WRITES);
            List.of(quorate, kvrocks)
                    .forEach(store -> generator(store, setDocument).fill(Load.WRITES));
            output.event(
                    "report",
                    """

                | Command | Ops/s | Kvrocks | Ratio | SET or GET | Ratio |
                |---|---|---|---|---|---|
                """
                            + row(quorate, kvrocks, setDocument, set)
                            + row(quorate, kvrocks, List.of("JSON.GET", "$.owner.name"), List.of("GET"))
                            + row(quorate, kvrocks, List.of("JSON.NUMINCRBY", "$.visits", "1"), set));
        }
        return ExitCode.OK;
    }

    /** It has spaces, as Python writes them, and the members that the paths name come last. */
    private String document() {
        SplittableRandom random = new SplittableRandom(0);
        StringJoiner text =
                new StringJoiner(", ", "{\"items\": [", "], \"owner\": {\"name\": \"Ada\"}, \"visits\": 0}");
        while (text.length() < bytes) {
            text.add(String.format(
                    Locale.ROOT,
                    "{\"id\": \"%x\", \"price\": %d.99, \"sold\": true}",
                    random.nextLong(),
                    random.nextInt(100)));
        }
        return text.toString();
    }

    private String row(Store quorate, Store kvrocks, List<String> command, List<String> onString) {
        List<LoadGenerator> generators =
                List.of(generator(quorate, command), generator(kvrocks, command), generator(quorate, onString));
        List<List<Double>> rates = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Timing timing = new Timing(Duration.ZERO, Duration.ofSeconds(seconds), 0);
        for (int turn = 0; turn < 2 * rounds * generators.size(); turn++) {
            int index = turn % generators.size();
            rates.get(index)
                    .add(generators
                            .get(index)
                            .run(Load.READS, timing, MeasurementListener.NONE)
                            .perSecond());
        }
        double[] medians = rates.stream()
                .mapToDouble(all -> Summary.of(all.subList(rounds, all.size())).median())
                .toArray();
        return String.format(
                Locale.ROOT,
                "| %s | %,.0f | %,.0f | %.2f | %,.0f | %.2f |%n",
                command.getFirst(),
                medians[0],
                medians[1],
                medians[0] / medians[1],
                medians[2],
                medians[0] / medians[2]);
    }

    private LoadGenerator generator(Store store, List<String> command) {
        int firstKey = command.getFirst().startsWith("JSON.") ? 0 : KEYS;
        return store.generator().withOwnKeys(_ -> CommandCodec.onKeys(command, firstKey, 2 * bytes), KEYS);
    }
}
