package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.core.port.AdminRequest;
import io.quorate.http.controller.AdminApi;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate drain}. */
@Command(
        name = "drain",
        description = {
            "Moves all replicas off workers so that they can be decommissioned, and waits until done.",
            "Ctrl-C stops waiting; the drain continues. A drained worker is removed from the cluster once it is stopped."
        })
public final class DrainCommand extends AdminCommand {
    private static final long POLL_MILLIS = 500;
    private static final int MAX_POLLS_WITHOUT_PROGRESS = 120;

    @Parameters(paramLabel = "ID", description = "The workers.")
    private List<String> workers = List.of();

    @Option(names = "--cancel", description = "Cancels the drain, so that the workers receive replicas again.")
    private boolean cancel;

    @Option(
            names = "--plan",
            description = "Only shows which replicas would move, how long it would take, and which writes would block.")
    private boolean plan;

    @Option(
            names = "--lost-zone",
            paramLabel = "ZONE",
            description = "With --plan, instead of IDs: shows the effect of losing this zone or region.")
    private @Nullable String zone;

    @Override
    protected void run(AdminClient admin) throws CommandFailedException {
        if (workers.isEmpty() == (zone == null) || (plan ? cancel : zone != null)) {
            throw CommandFailedException.usage(
                    "Use 'quorate drain [--plan | --cancel] ID...' or 'quorate drain --plan --lost-zone ZONE'.");
        }
        if (plan) {
            PlanText.print(
                    zone == null ? admin.plan("drain", String.join(",", workers)) : admin.plan("lostZone", zone), out);
            return;
        }
        AdminRequest.Drain drain =
                admin.post("/admin/drain", new AdminRequest.Drain(workers, !cancel), AdminRequest.Drain.class);
        out.print(cancel ? "drain cancelled: " + String.join(", ", workers) : follow(admin), drain);
    }

    /** Shows the progress until the drain is complete, and returns the final line. */
    private String follow(AdminClient admin) throws CommandFailedException {
        DrainProgress progress = new DrainProgress();
        for (int polls = 0; polls < MAX_POLLS_WITHOUT_PROGRESS; polls++) {
            try {
                List<String> needed = needed(admin);
                if (needed.isEmpty()) {
                    return "drained: " + String.join(", ", workers) + "; stop " + (workers.size() == 1 ? "it" : "them")
                            + " now";
                }
                Optional<String> line = progress.update(
                        admin.plan("drain", String.join(",", needed)),
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
                line.ifPresent(out::note);
                polls = line.isPresent() ? 0 : polls;
            } catch (RequestFailedException failed) {
                // A controller failover may be in progress.
                if (polls == MAX_POLLS_WITHOUT_PROGRESS - 1) {
                    throw failed.withAdvice("The drain continues in the background.");
                }
            }
            Pause.millis(POLL_MILLIS);
        }
        throw new CommandFailedException(
                "The drain has made no progress for a minute and continues in the background. See 'quorate status' for the cause.");
    }

    /** Returns the workers that cannot be stopped yet. */
    private List<String> needed(AdminClient admin) throws CommandFailedException {
        AdminApi.Summary summary = admin.partitions().summary();
        List<String> needed = new ArrayList<>(workers);
        needed.retainAll(admin.workers().stream().map(AdminApi.Worker::id).toList());
        needed.removeAll(summary.drained());
        if (!summary.draining().containsAll(needed)) {
            throw new CommandFailedException("The drain was cancelled.");
        }
        return needed;
    }
}
