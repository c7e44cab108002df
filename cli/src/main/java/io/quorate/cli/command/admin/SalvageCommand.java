package io.quorate.cli.command.admin;

import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code quorate salvage}: the way out when too many replicas, or the majority of the controllers, are gone for good. */
@Command(name = "salvage", description = "Goes on after a loss that does not heal; first says what may be lost.")
public final class SalvageCommand extends ClientCommand {
    private static final String PATH = "/admin/salvage";

    @Option(names = "--yes", description = "Does it. Without this it only says what may be lost.")
    private boolean confirmed;

    @Parameters(paramLabel = "ID", description = "With --yes: exactly the workers that it said are gone.")
    private List<String> gone = List.of();

    @Override
    protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
        JsonNode plan = confirmed ? client.post(PATH, Map.of("gone", gone)) : client.controller(PATH);
        if (plan.path("problem").isString()) {
            if (!out.isJson()
                    && (!plan.path("losses").isEmpty() || !plan.path("warnings").isEmpty())) {
                out.line(text(plan, "Nothing was changed, and this plan cannot be carried out yet."));
            }
            throw RequestFailedException.notApplied(
                    Problem.BAD_REQUEST, plan.path("problem").stringValue() + ".");
        }
        String next = confirmed
                ? "The cluster goes on; 'quorate status' keeps a mark of this."
                : "Nothing was changed. Bring back whatever can return, and make sure that the rest has stopped for"
                        + " good. Then: "
                        + ("quorate salvage --yes " + String.join(" ", PlanText.texts(plan.path("gone")))).strip();
        out.print(text(plan, next), plan);
    }

    private static String text(JsonNode plan, String lastLine) {
        List<String> silent = PlanText.texts(plan.path("gone"));
        List<String> lines = new ArrayList<>();
        lines.add(
                silent.isEmpty()
                        ? "Every worker was heard."
                        : "Gone: " + String.join(", ", silent) + ". A disk of theirs that returns is set aside.");
        lines.add(losses(plan.path("losses")));
        lines.addAll(PlanText.texts(plan.path("warnings")));
        lines.add(lastLine);
        return String.join(System.lineSeparator(), lines);
    }

    private static String losses(JsonNode losses) {
        Table table = new Table("PARTITION", "GOES ON FROM", "WHAT IS LOST");
        for (JsonNode loss : losses) {
            JsonNode best = loss.path("survivors").path(0);
            table.row(
                    loss.path("partition"),
                    best.path("worker").asString("nothing"),
                    best.isMissingNode()
                            ? "all its keys"
                            : lost(best, loss.path("committedIndex").asLong(0)));
        }
        return losses.isEmpty() ? "No acknowledged write is lost." : table.toString();
    }

    private static String lost(JsonNode survivor, long committedIndex) {
        long index = survivor.path("index").asLong(0);
        return "any write after revision " + new Revision(survivor.path("term").asLong(0), index)
                + (committedIndex > index ? "; at least " + (committedIndex - index) + " of them" : "; none is known")
                + (survivor.path("damaged").asBoolean(false) ? "; and the keys that do not read back there" : "");
    }

    /** The lines of {@code status} about salvages, and the controller's warnings. */
    static List<String> statusLines(JsonNode summary) {
        List<String> lines = new ArrayList<>();
        for (JsonNode mark : summary.path("salvages")) {
            lines.add("salvaged at " + mark.path("time").asString("") + " after a loss of "
                    + mark.path("lost").asString("")
                    + (mark.path("gone").isEmpty()
                            ? ""
                            : ", without " + String.join(", ", PlanText.texts(mark.path("gone"))))
                    + (mark.path("partitions").isEmpty()
                            ? ": no write was lost"
                            : ": writes may be lost in "
                                    + PlanText.partitions(PlanText.texts(mark.path("partitions")))));
        }
        if (summary.path("awaitsSalvage").asBoolean(false)) {
            lines.add("the controller was recovered or restored from an old copy, and decides nothing yet: run 'quorate"
                    + " salvage'");
        }
        lines.addAll(PlanText.texts(summary.path("warnings")));
        return lines;
    }
}
