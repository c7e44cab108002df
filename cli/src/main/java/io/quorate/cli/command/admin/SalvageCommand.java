package io.quorate.cli.command.admin;

import io.quorate.api.Revision;
import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.Table;
import io.quorate.core.port.AdminRequest;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.AdminApi.Salvage;
import io.quorate.platform.text.Sentence;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate salvage}: unsafe recovery after losing too many replicas, or a majority of the controllers. */
@Command(
        name = "salvage",
        description = "Recovers from a permanent loss of quorum. First shows which writes may be lost.")
public final class SalvageCommand extends AdminCommand {
    private static final String PATH = "/admin/salvage";

    @Option(names = "--yes", description = "Performs the salvage. Without it, only shows the plan.")
    private boolean confirmed;

    @Parameters(paramLabel = "ID", description = "With --yes: exactly the workers that the plan lists as lost.")
    private List<String> lostWorkers = List.of();

    @Override
    protected void run(AdminClient admin) throws RequestFailedException {
        Salvage plan = confirmed
                ? admin.post(PATH, new AdminRequest.Salvage(lostWorkers), Salvage.class)
                : admin.get(PATH, Salvage.class);
        if (plan.problem().isPresent()) {
            if (!out.isJson() && (!plan.losses().isEmpty() || !plan.warnings().isEmpty())) {
                out.line(text(plan, "Nothing was changed, and this plan cannot run yet."));
            }
            throw RequestFailedException.badRequest(
                    Sentence.terminated(plan.problem().get()));
        }
        String next = confirmed
                ? "The salvage is complete. 'quorate status' keeps a record of it."
                : "Nothing was changed. Restart every worker that can be recovered, and make sure that the others are permanently stopped. Then run: "
                        + ("quorate salvage --yes " + String.join(" ", plan.gone())).strip();
        out.print(text(plan, next), plan);
    }

    private static String text(Salvage plan, String lastLine) {
        List<String> lines = new ArrayList<>();
        lines.add(
                plan.gone().isEmpty()
                        ? "All workers are reachable."
                        : "Lost workers: " + String.join(", ", plan.gone())
                                + ". If one returns, its data is quarantined.");
        lines.add(losses(plan.losses()));
        if (!plan.losses().isEmpty()) {
            lines.add(
                    "A recent transaction with keys in these partitions may be left partly applied, also in other partitions.");
        }
        lines.addAll(plan.warnings());
        lines.add(lastLine);
        return String.join(System.lineSeparator(), lines);
    }

    private static String losses(List<Salvage.Loss> losses) {
        Table table = new Table("PARTITION", "RECOVERED FROM", "DATA LOST");
        for (Salvage.Loss loss : losses) {
            Optional<Salvage.Survivor> best = loss.survivors().stream().findFirst();
            table.row(
                    loss.partition(),
                    best.map(Salvage.Survivor::worker).orElse("nothing"),
                    best.map(survivor -> lost(survivor, loss.committedIndex())).orElse("all its keys"));
        }
        return losses.isEmpty() ? "No acknowledged write is lost." : table.toString();
    }

    private static String lost(Salvage.Survivor survivor, long committedIndex) {
        long known = committedIndex - survivor.index();
        return "any write after revision " + new Revision(survivor.term(), survivor.index())
                + (known > 0 ? "; at least " + known + " of them" : "; none is known")
                + (survivor.damaged() ? "; and the keys that are unreadable on that replica" : "");
    }

    /** Returns the lines of {@code quorate status} about past and pending salvages. */
    static List<String> statusLines(AdminApi.Summary summary) {
        List<String> lines = new ArrayList<>();
        for (AdminApi.PastSalvage salvage : summary.salvages()) {
            lines.add("salvaged at " + salvage.time() + " after a loss of " + salvage.lost()
                    + (salvage.gone().isEmpty() ? "" : ", without " + String.join(", ", salvage.gone()))
                    + (salvage.partitions().isEmpty()
                            ? ": no write was lost"
                            : ": writes may be lost in " + PlanText.partitions(salvage.partitions())));
        }
        if (summary.awaitsSalvage()) {
            lines.add(
                    "the controller was recovered or restored from a stale snapshot and makes no changes: run 'quorate salvage'");
        }
        return lines;
    }
}
