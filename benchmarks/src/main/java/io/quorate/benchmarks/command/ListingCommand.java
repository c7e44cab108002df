package io.quorate.benchmarks.command;

import io.quorate.api.Bytes;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.report.SummaryRow;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.StoreKind;
import io.quorate.benchmarks.stores.Subject;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.cli.ExitCode;
import io.quorate.client.ListOptions;
import io.quorate.client.QuorateClient;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code quorate bench listing}: whether recent writes slow a listing down. */
@Command(
        name = "listing",
        mixinStandardHelpOptions = true,
        description = "Lists 200,000 keys right after they were written, and again two minutes later.")
public final class ListingCommand extends ClusterCommand {
    private static final int WORKERS = 4;
    private static final int KEYS = 200_000;
    private static final int VALUE_BYTES = 100;
    private static final int WARM_UP_ROUNDS = 3;
    private static final Load FILL = Load.parse("put:64x16");
    private static final Duration PAUSE = Duration.ofMinutes(2);
    private static final double MAX_RATIO = 1.5;

    @Override
    public Integer call() throws InterruptedException {
        try (Workspace workspace = workspace(KEYS, VALUE_BYTES);
                QuorateStore cluster = new QuorateStore(workspace, WORKERS, StoreKind.QUORATE);
                QuorateClient client =
                        QuorateClient.builder().address(cluster.controller()).build()) {
            LoadGenerator writers = cluster.generator(Subject.QUORATE);
            double fresh = 0;
            for (int round = 0; round <= WARM_UP_ROUNDS; round++) {
                writers.fill(FILL);
                fresh = secondsToList(client);
            }
            progress("Listed in %.2f s. Waiting for two minutes…".formatted(fresh));
            Thread.sleep(PAUSE);
            double later = secondsToList(client);
            progress("Listed in %.2f s.".formatted(later));
            List<SummaryRow> rows = List.of(SummaryRow.atMost(
                    "Listing keys just written, relative to two minutes later",
                    fresh / later,
                    "%.2f times",
                    MAX_RATIO));
            output.print(SummaryRow.table(rows), rows);
        }
        return ExitCode.OK;
    }

    private static double secondsToList(QuorateClient client) {
        long startNanos = System.nanoTime();
        long listed = client.list(ListOptions.of(Bytes.EMPTY)).stream().count();
        if (listed != KEYS) {
            throw new IllegalStateException("The listing has " + listed + " of " + KEYS + " keys.");
        }
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
