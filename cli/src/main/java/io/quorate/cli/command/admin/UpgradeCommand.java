package io.quorate.cli.command.admin;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.admin.StatusCommand.Report;
import io.quorate.core.cluster.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code quorate upgrade --check}: what would hold an upgrade back, before the first process is replaced. */
@Command(name = "upgrade", description = "Says whether processes can be replaced one by one without a pause.")
public final class UpgradeCommand extends ClientCommand {
    @Option(names = "--check", description = "Looks at the cluster, and changes nothing.")
    private boolean check;

    @Override
    protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
        if (!check) {
            throw CommandFailedException.usage("Say --check. To upgrade, replace the processes one by one.");
        }
        Report status = StatusCommand.status(client);
        List<String> blockers = blockers(status);
        if (!blockers.isEmpty()) {
            throw new CommandFailedException("Not yet: " + String.join("; ", blockers) + ".");
        }
        String rollback = rollbackAdvice(status.health().path("clusterLevel").asInt(0), FeatureLevel.CURRENT);
        out.print("Nothing holds an upgrade back. " + rollback, Map.of("ready", true, "detail", rollback));
    }

    /** What has to be put right first. */
    static List<String> blockers(Report status) {
        List<String> found = new ArrayList<>();
        for (JsonNode controller : status.health().path("controllers")) {
            if (controller.path("version").asString("").isEmpty()) {
                found.add("controller " + controller.path("id").asString("") + " does not answer: start it");
            }
        }
        for (JsonNode worker : status.workers()) {
            String state = worker.path("status").asString("");
            if (!state.equals("up")) {
                found.add("worker " + worker.path("id").asString("") + " is " + state
                        + (state.equals("down") ? ": start it, or forget it" : ": wait"));
            }
        }
        JsonNode partitions = status.partitions();
        int unhealthy = partitions.path("underReplicated").asInt(0)
                + partitions.path("leaderless").asInt(0)
                + partitions.path("moving").asInt(0);
        if (unhealthy > 0) {
            found.add("some partitions are not healthy: wait until 'quorate status' says that all are");
        }
        int replicas = partitions.path("replicas").asInt(0);
        if (replicas == partitions.path("writeQuorum").asInt(0)) {
            found.add("each write needs all " + replicas + " replicas, so writes would wait for each restart: lower"
                    + " write-quorum, or take that");
        }
        return found;
    }

    /** Up to when older processes can come back. */
    static String rollbackAdvice(int cluster, int release) {
        return cluster < release
                ? "The cluster is at level " + cluster + ", this release at " + release
                        + ": you can go back until the last process is replaced."
                : "The cluster is at the level of this release, " + release + ": older ones are refused.";
    }
}
