package io.quorate.benchmarks.command;

import io.quorate.benchmarks.mix.Event;
import io.quorate.benchmarks.mix.Minute;
import io.quorate.benchmarks.mix.Mix;
import io.quorate.benchmarks.mix.MixBenchmark;
import io.quorate.benchmarks.mix.MixReport;
import io.quorate.benchmarks.stores.Machine;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.RedisStore;
import io.quorate.benchmarks.stores.ServeStore;
import io.quorate.benchmarks.stores.Store;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench mix}: latency and costs under an ordinary load. */
@Command(
        name = "mix",
        description = {
            "Sends 2,000 commands a second of an application's mix to Valkey, and then to 'quorate up'.",
            "Reports the latency and the costs of each minute. It needs Valkey or Redis."
        })
public final class MixCommand extends ClusterCommand {
    private static final int WORKERS = 4;
    private static final int MAX_NODES = 9;
    private static final int MAX_SCALE = 100;

    enum Subject {
        valkey,
        quorate
    }

    @Option(names = "--mix", paramLabel = "NAME", description = "The load: ${COMPLETION-CANDIDATES}.")
    private Mix mix = Mix.SESSIONS;

    @Option(names = "--minutes", paramLabel = "N", description = "For each store, or until its event ends.")
    private int minutes = 30;

    @Option(names = "--scale", paramLabel = "N", description = "A factor for the size of the data.")
    private int scale = 1;

    @Option(names = "--event", paramLabel = "NAME", description = "What else happens: ${COMPLETION-CANDIDATES}.")
    private Event event = Event.NONE;

    @Option(names = "--processes", description = "Run each node in its own process. '--event restart' implies this.")
    private boolean processes;

    @Option(
            names = "--serve",
            paramLabel = "N",
            description = "Run this many nodes of 'quorate serve' instead of 'quorate up'.")
    private @Nullable Integer nodes;

    @Option(names = "--only", paramLabel = "valkey|quorate", description = "Measure only this store.")
    private @Nullable Subject only;

    private final List<Minute> results = new ArrayList<>();

    @Override
    public Integer call() {
        requireAtLeast("--minutes", minutes, MixReport.WARM_UP_MINUTES + 1);
        requireBetween("--scale", scale, 1, MAX_SCALE);
        Integer served = nodes;
        if (served != null && (served < 1 || served > MAX_NODES || processes || event.needsUp())) {
            throw usageError(("--serve must be between 1 and %d, and does not go with --processes or with the events"
                            + " backup, drain and restart.")
                    .formatted(MAX_NODES));
        }
        if (only != Subject.quorate) {
            measure("Valkey", RedisStore::asynchronous);
        }
        if (only != Subject.valkey) {
            String[] flags = processes || event == Event.RESTART ? new String[] {"--processes"} : new String[0];
            measure(
                    "Quorate",
                    workspace -> served == null
                            ? new QuorateStore(workspace, WORKERS, flags)
                            : ServeStore.start(workspace, served));
        }
        output.event("report", "\n" + new MixReport(results).table());
        return results.stream().allMatch(minute -> minute.errors() == 0) ? ExitCode.OK : ExitCode.FAILED;
    }

    private void measure(String name, Function<Workspace, Store> start) {
        try (Workspace workspace = workspace(1, VALUE_BYTES);
                Store store = start.apply(workspace)) {
            progress(store.version() + "; " + Machine.text(workspace.directory()));
            new MixBenchmark(workspace, new MixBenchmark.Plan(mix, scale, minutes, event), store).run(name, minute -> {
                results.add(minute);
                output.print(minute.text(), minute);
            });
        }
    }
}
