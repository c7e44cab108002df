package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import io.quorate.http.controller.AdminApi;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate upgrade --check}. */
@Command(name = "upgrade", description = "Checks whether a rolling upgrade is possible without downtime.")
public final class UpgradeCommand extends AdminCommand {
    @Option(names = "--check", description = "Inspects the cluster without changing it. Required.")
    private boolean check;

    @Override
    protected void run(AdminClient admin) throws RequestFailedException, CommandFailedException {
        if (!check) {
            throw CommandFailedException.usage(
                    "--check is required. To upgrade, restart the nodes on the new release one at a time.");
        }
        StatusCommand.Report status = StatusCommand.status(admin);
        List<String> blockers = blockers(status);
        if (!blockers.isEmpty()) {
            throw new CommandFailedException("Not ready for an upgrade: " + String.join("; ", blockers) + ".");
        }
        String rollback =
                rollbackAdvice(status.health().clusterLevel().orElse(FeatureLevel.FIRST), FeatureLevel.CURRENT);
        out.print("Ready for a rolling upgrade. " + rollback, Map.of("ready", true, "detail", rollback));
    }

    static List<String> blockers(StatusCommand.Report status) {
        List<String> found = new ArrayList<>();
        for (AdminApi.Node controller : status.health().controllers().orElse(List.of())) {
            if (controller.isUnreachable()) {
                found.add("controller " + controller.id() + " is not responding: start it");
            }
        }
        for (AdminApi.Worker worker : status.workers()) {
            if (!worker.up()) {
                found.add("worker " + worker.id() + " is " + worker.status()
                        + (worker.status().equals("down") ? ": start it, or forget it" : ": wait"));
            }
        }
        if (status.health().clusterLevel().orElse(FeatureLevel.FIRST) < FeatureLevel.OLDEST_PEER) {
            found.add(Software.CLUSTER_TOO_OLD);
        }
        AdminApi.Summary summary = status.partitions();
        if (!summary.healthy()) {
            found.add("some partitions are unhealthy: wait until 'quorate status' shows all healthy");
        }
        if (summary.replicas() == summary.writeQuorum()) {
            found.add(
                    summary.replicas() == 1
                            ? "the data has one replica, so it is unavailable during each restart: add nodes and replicas, or accept the downtime"
                            : "each write needs all " + summary.replicas()
                                    + " replicas, so writes would block during each restart: lower write-quorum, or accept the downtime");
        }
        return found;
    }

    static String rollbackAdvice(int clusterLevel, int releaseLevel) {
        return clusterLevel < releaseLevel
                ? "The cluster is at feature level " + clusterLevel + " and this release supports " + releaseLevel
                        + ": you can roll back until the last node is upgraded."
                : "The cluster is at this release's feature level, " + releaseLevel
                        + ": you can roll back only to a release that supports it.";
    }
}
