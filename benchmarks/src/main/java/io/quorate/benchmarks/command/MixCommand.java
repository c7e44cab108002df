package io.quorate.benchmarks.command;

import io.quorate.benchmarks.mix.Event;
import io.quorate.benchmarks.mix.Mix;
import io.quorate.benchmarks.mix.MixBenchmark;
import io.quorate.benchmarks.mix.MixReport;
import io.quorate.benchmarks.mix.Round;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.Setup;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.stores.SyncLatency;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench mix}: latency and costs under an ordinary load. */
@Command(
        name = "mix",
        description = {
            "Sends 2,000 commands a second of an application's mix to 'quorate serve' and to Valkey in turn.",
            "Reports the latency and the costs of each round. It needs Valkey or Redis."
        })
public final class MixCommand extends ComparisonCommand {
    private static final int MAX_SCALE = 100;

    @Option(names = "--mix", paramLabel = "NAME", description = "The load: ${COMPLETION-CANDIDATES}.")
    private Mix mix = Mix.SESSIONS;

    @Option(names = "--scale", paramLabel = "N", description = "A factor for the size of the data.")
    private int scale = 1;

    @Option(names = "--event", paramLabel = "NAME", description = "What else happens: ${COMPLETION-CANDIDATES}.")
    private Event event = Event.NONE;

    @Option(names = "--nodes", paramLabel = "N", description = "Valkey has a replica for the second and the third.")
    private int nodes = 1;

    @Option(
            names = "--with",
            paramLabel = "NAME,…",
            split = ",",
            description = "The stores, from durable, relaxed, memory, everysec, always.")
    private List<Setup> setups = List.of(Setup.MEMORY, Setup.ALWAYS, Setup.DURABLE, Setup.RELAXED);

    public MixCommand() {
        super(10, 60, 120);
    }

    @Override
    public Integer call() {
        SyncLatency latency = checkOptions();
        requireBetween("--scale", scale, 1, MAX_SCALE);
        requireBetween("--nodes", nodes, event.minNodes(), MAX_NODES);
        if (!setups.stream().allMatch(Setup::servesAnyClient)) {
            throw usageError("Only 'bench peers' can use waitaof, http, kvrocks and etcd.");
        }
        var plan = new MixBenchmark.Plan(
                mix, scale, Duration.ofSeconds(warmUp), rounds, Duration.ofSeconds(seconds), event);
        List<Round> results = new ArrayList<>();
        for (Setup setup : new LinkedHashSet<>(setups)) {
            try (Workspace workspace = workspace(1, VALUE_BYTES, latency);
                    Store store = setup.start(workspace, nodes)) {
                progress(store.version() + "; " + Machine.text(workspace.directory()) + latency.text());
                new MixBenchmark(workspace, plan, setup, store).run(round -> {
                    results.add(round);
                    output.print(round.text(), round);
                });
            }
        }
        output.event("report", "\n" + new MixReport(mix, latency, results).table());
        return results.stream().allMatch(round -> round.errors() == 0) ? ExitCode.OK : ExitCode.FAILED;
    }
}
