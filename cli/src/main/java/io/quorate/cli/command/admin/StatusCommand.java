package io.quorate.cli.command.admin;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.Pause;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.BackupText;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** {@code quorate status}: how the cluster stands. */
@Command(name = "status", description = "Shows the state of the cluster.")
public final class StatusCommand extends ClientCommand {
    private static final long REFRESH_MILLIS = 1_000;
    private static final String CLEAR = "\u001b[H\u001b[2J";

    @Option(names = "--watch", description = "Shows it again whenever it changes, until Ctrl-C.")
    private boolean watch;

    @Override
    protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
        if (watch) {
            watch(client, out);
        } else {
            Report status = status(client);
            out.print(text(status), status);
        }
    }

    private static void watch(ClusterClient client, Output out) {
        String last = "";
        while (!Thread.currentThread().isInterrupted() && !out.isClosed()) {
            String text;
            Object json;
            try {
                Report status = status(client);
                text = text(status);
                json = status;
            } catch (RequestFailedException refused) {
                text = String.valueOf(refused.getMessage());
                json = refused.json();
            }
            if (!text.equals(last)) {
                out.print((Terminal.isStdout() ? CLEAR : "") + text + System.lineSeparator(), json);
                last = text;
            }
            Pause.millis(REFRESH_MILLIS);
        }
    }

    /** What the controller says, with the names that programs see. */
    record Report(
            JsonNode health,
            JsonNode workers,
            JsonNode partitions,
            JsonNode backup,
            Map<String, JsonNode> lostRegions,
            List<UnhealthyPartitions> unhealthy,
            String security,
            List<String> clocks) {}

    static Report status(ClusterClient client) throws RequestFailedException {
        JsonNode health = client.controller("/health");
        JsonNode workers = client.controller("/workers").path("workers");
        JsonNode partitions = client.controller("/partitions");
        return new Report(
                health,
                workers,
                partitions.path("summary"),
                backup(client),
                RegionLossReport.plans(client, workers),
                UnhealthyPartitions.group(partitions.path("partitions")),
                client.controller("/admin/settings").path("security").asString("off"),
                ClockWarnings.of(client, workers));
    }

    /** Older releases know of no backups. */
    private static JsonNode backup(ClusterClient client) {
        try {
            return client.controller("/admin/backup");
        } catch (RequestFailedException untold) {
            return NullNode.getInstance();
        }
    }

    static String text(Report status) {
        JsonNode health = status.health();
        Table table = new Table("WORKER", "ADDRESS", "STATUS", "LEADS", "HOLDS", "ZONE", "RELEASE");
        for (JsonNode worker : status.workers()) {
            table.row(
                    worker.path("id").asString(""),
                    worker.path("address").asString(""),
                    worker.path("status").asString("") + (worker.path("diskLow").asBoolean(false) ? ", disk full" : ""),
                    worker.path("leads").asInt(0),
                    worker.path("holds").asInt(0),
                    worker.path("zone").asString(""),
                    release(worker));
        }
        return String.join(
                System.lineSeparator(),
                "cluster " + health.path("cluster").asString("not created yet") + ", active controller "
                        + health.path("id").asString("none"),
                health.path("workers_count").asInt(0) + " of "
                        + health.path("workers_registered").asInt(0) + " workers up",
                partitions(status.partitions())
                        + UnhealthyPartitions.text(status.unhealthy())
                        + appended(status.clocks()),
                releases(status)
                        + security(status)
                        + open(health)
                        + maintenance(status.partitions(), status.backup())
                        + RegionLossReport.text(status.lostRegions()),
                "",
                table.toString());
    }

    private static String maintenance(JsonNode summary, JsonNode backup) {
        List<String> lines = new ArrayList<>(SalvageCommand.statusLines(summary));
        PlanText.texts(summary.path("draining"))
                .forEach(id -> lines.add(id + " is being drained: 'quorate drain " + id + "' shows how far it is"));
        PlanText.texts(summary.path("drained"))
                .forEach(id -> lines.add(
                        id + " is drained: stop it, or use it again with 'quorate drain " + id + " --cancel'"));
        if (!backup.isNull()) {
            lines.add(BackupText.of(backup));
        }
        return appended(lines);
    }

    private static String appended(List<String> lines) {
        return lines.stream().map(line -> System.lineSeparator() + line).collect(Collectors.joining());
    }

    private static String security(Report status) {
        boolean tls = status.health().path("certified").asBoolean(false);
        return switch (status.security()) {
            case "required" ->
                "%nsecurity is on: every client must authenticate%s".formatted(tls ? " and use TLS" : "");
            case "optional" ->
                "%nsecurity is optional: a client that does not authenticate may do everything".formatted();
            default -> "";
        };
    }

    private static String open(JsonNode health) {
        return health.path("open").asBoolean(false)
                ? System.lineSeparator()
                        + "open: nobody has to sign in, and whoever reaches the cluster can read and change"
                        + " everything; docs/security.md has what to do"
                : "";
    }

    /** What the controllers run, and who keeps the cluster from using what is new. */
    private static String releases(Report status) {
        int level = status.health().path("clusterLevel").asInt(0);
        List<JsonNode> processes = new ArrayList<>();
        status.health().path("controllers").forEach(processes::add);
        List<String> lines = new ArrayList<>();
        lines.add(processes.stream().map(StatusCommand::named).collect(Collectors.joining(", ", "controllers: ", "")));
        processes.stream()
                .filter(StatusCommand::isUnreachable)
                .map(controller -> controller.path("id").asString(""))
                .forEach(id -> lines.add("controller " + id + " does not answer: start it, or if it is lost for good,"
                        + " run 'quorate controller replace " + id + " URL'"));
        status.workers().forEach(processes::add);
        List<JsonNode> behind = processes.stream()
                .filter(process -> process.path("level").asInt(0) <= level)
                .toList();
        if (!behind.isEmpty() && behind.size() < processes.size()) {
            String names = behind.stream().map(StatusCommand::named).collect(Collectors.joining(", "));
            lines.add(
                    behind.stream().allMatch(StatusCommand::isUnreachable)
                            ? "the cluster stays at feature level " + level + " until these nodes answer or are removed"
                                    + " ('quorate controller remove ID', 'quorate forget ID'): " + names
                            : "an upgrade is under way: the cluster stays at level " + level
                                    + " until these are upgraded, or forgotten: " + names);
        }
        return String.join(System.lineSeparator(), lines);
    }

    private static boolean isUnreachable(JsonNode process) {
        return process.path("version").asString("").isEmpty();
    }

    private static String named(JsonNode process) {
        return process.path("id").asString("") + " (" + (isUnreachable(process) ? "no answer" : release(process)) + ")";
    }

    private static String release(JsonNode process) {
        String version = process.path("version").asString("");
        return (version.isEmpty() ? "unknown" : version) + ", level "
                + process.path("level").asInt(0);
    }

    private static String partitions(JsonNode summary) {
        int underReplicated = summary.path("underReplicated").asInt(0);
        int leaderless = summary.path("leaderless").asInt(0);
        int moving = summary.path("moving").asInt(0);
        String all = summary.path("partitions").asInt(0) + " partitions, "
                + summary.path("replicas").asInt(0) + " replicas, write quorum "
                + summary.path("writeQuorum").asInt(0);
        if (summary.path("partitions").asInt(0) == 0) {
            return "no partitions yet: the cluster begins once enough workers have joined";
        }
        String condition = underReplicated + leaderless + moving == 0
                ? "all healthy"
                : underReplicated + " under-replicated, " + leaderless + " without a leader, " + moving + " moving";
        return all + ": " + condition
                + SettingsRollout.describe(summary)
                        .map(line -> System.lineSeparator() + line)
                        .orElse("");
    }
}
