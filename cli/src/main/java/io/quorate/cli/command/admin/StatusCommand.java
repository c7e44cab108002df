package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.BackupText;
import io.quorate.cli.command.Table;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.port.Survival;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.Verdict;
import io.quorate.http.monitor.ClusterMonitor;
import io.quorate.platform.text.Printable;
import io.quorate.platform.tls.Subject;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate status}. */
@Command(name = "status", description = "Shows the health of the cluster.")
public final class StatusCommand extends AdminCommand {
    private static final long REFRESH_MILLIS = 1_000;

    @Option(names = "--watch", description = "Refreshes the output whenever it changes, until Ctrl-C.")
    private boolean watch;

    /** The JSON output of the command. The component names are public. */
    record Report(
            AdminApi.Health health,
            List<AdminApi.Worker> workers,
            AdminApi.Summary partitions,
            Optional<AdminApi.BackupStatus> backup,
            Map<String, AdminApi.Plan> lostRegions,
            List<UnhealthyPartitions> unhealthy,
            String security,
            List<String> clocks,
            Verdict verdict) {}

    @Override
    protected void run(AdminClient admin) throws RequestFailedException {
        if (watch) {
            watch(() -> status(admin), StatusCommand::text, REFRESH_MILLIS);
        } else {
            Report status = status(admin);
            out.print(text(status), status);
        }
    }

    static Report status(AdminClient admin) throws RequestFailedException {
        AdminApi.Health health = admin.health();
        List<AdminApi.Worker> workers = admin.workers();
        AdminApi.Partitions partitions = admin.partitions();
        Optional<AdminApi.BackupStatus> backup = optional(admin::backup);
        var facts = new Verdict.Facts(
                health,
                workers,
                partitions,
                backup,
                optional(() -> admin.get("/ui/api/overview", ClusterMonitor.Overview.class)));
        return new Report(
                health,
                workers,
                partitions.summary(),
                backup,
                RegionLossReport.plans(admin, workers),
                UnhealthyPartitions.group(partitions.partitions()),
                admin.settings().security(),
                ClockWarnings.of(workers, optional(admin::events).orElse(List.of()), Instant.now()),
                Verdict.of(facts));
    }

    /** The rest of the status is useful without the backup, the samples and the events. */
    private static <T> Optional<T> optional(AdminClient.Call<T> call) {
        try {
            return Optional.of(call.run());
        } catch (RequestFailedException unavailable) {
            return Optional.empty();
        }
    }

    static String text(Report status) {
        AdminApi.Health health = status.health();
        List<String> lines = new ArrayList<>();
        lines.add("cluster " + health.cluster().orElse("not created yet") + ", active controller " + health.id());
        lines.add(health.workersUp() + " of " + health.workersRegistered() + " workers up");
        boolean isDegraded =
                status.workers().stream().anyMatch(worker -> worker.degraded().isPresent());
        lines.add(partitions(status.partitions(), isDegraded ? "all replicated" : "all healthy"));
        if (!status.verdict().findings().isEmpty()) {
            lines.add(status.verdict().writes());
            status.verdict().findings().forEach(finding -> lines.add("* " + Printable.of(finding.line())));
        }
        lines.addAll(UnhealthyPartitions.lines(status.unhealthy()));
        status.partitions().survival().map(Survival::text).ifPresent(lines::add);
        SettingsRollout.describe(status.partitions()).ifPresent(lines::add);
        status.clocks().stream()
                .filter(line -> line.startsWith(ClockWarnings.STEP))
                .forEach(lines::add);
        lines.add("controllers: "
                + health.controllers().orElse(List.of()).stream()
                        .map(AdminApi.Node::describe)
                        .collect(Collectors.joining(", ")));
        lines.addAll(security(status));
        lines.addAll(SalvageCommand.statusLines(status.partitions()));
        status.backup().map(BackupText::of).ifPresent(lines::add);
        lines.addAll(RegionLossReport.lines(status.lostRegions()));
        lines.add("");
        lines.add(workers(status.workers()));
        lines.addAll(redis(status.workers()));
        return String.join(System.lineSeparator(), lines);
    }

    private static String partitions(AdminApi.Summary summary, String ifHealthy) {
        if (summary.partitions() == 0) {
            return "no partitions yet: they are created once enough workers have joined";
        }
        String condition = summary.healthy()
                ? ifHealthy
                : summary.underReplicated() + " under-replicated, " + summary.leaderless() + " without a leader, "
                        + summary.moving() + " moving";
        return summary.partitions() + (summary.hasSlots() ? " partitions of CRC16 slots, " : " partitions, ")
                + summary.replicas() + " replicas, write quorum " + summary.writeQuorum() + ": " + condition;
    }

    /** A node of {@code quorate serve} has its own setting for whether clients need TLS. */
    private static boolean isServedByNode(Report status) {
        Subject controller =
                new Subject(Subject.Kind.CONTROLLER, status.health().id());
        return status.workers().stream()
                .map(AdminApi.Worker::id)
                .anyMatch(id -> new Subject(Subject.Kind.NODE, id).covers(controller));
    }

    private static List<String> security(Report status) {
        List<String> lines = new ArrayList<>();
        if (status.security().equals("required")) {
            lines.add("security is on: every client must authenticate"
                    + (status.health().certified().orElse(false) && !isServedByNode(status) ? " and use TLS" : ""));
        } else if (status.security().equals("optional")) {
            lines.add("security is optional: unauthenticated clients have full access");
        }
        if (status.health().open().orElse(false)) {
            lines.add(
                    "open: authentication is not required, so any host that reaches the cluster has full access; see docs/security.md");
        }
        return lines;
    }

    private static String workers(List<AdminApi.Worker> workers) {
        Table table = new Table("WORKER", "ADDRESS", "STATUS", "LEADERS", "REPLICAS", "ZONE", "RELEASE");
        for (AdminApi.Worker worker : workers) {
            String state = worker.status()
                    + (worker.voter().orElse(false) ? ", voter" : "")
                    + (worker.diskLow().orElse(false) ? ", disk full" : "")
                    + (worker.degraded().isPresent() ? ", degraded" : "");
            table.row(
                    worker.id(),
                    worker.address(),
                    state,
                    worker.leads(),
                    worker.holds(),
                    worker.zone(),
                    worker.release());
        }
        return table.toString();
    }

    /** Returns a table of the advertised Redis endpoints, if any worker has more than a plain Redis port. */
    private static List<String> redis(List<AdminApi.Worker> workers) {
        Table table = new Table("WORKER", "REDIS", "SENTINEL", "CLUSTER");
        boolean shown = false;
        for (AdminApi.Worker worker : workers) {
            RedisEndpoints redis = worker.redis().orElse(RedisEndpoints.NONE);
            if (LoopId.of(worker.id()).isFirst() && redis.standalone().isPresent()) {
                shown |= redis.addresses().count() > 1;
                table.row(
                        worker.id(),
                        redis.standalone().get(),
                        redis.sentinel().orElse("-"),
                        redis.cluster().orElse("-"));
            }
        }
        return shown ? List.of("", table.toString()) : List.of();
    }
}
