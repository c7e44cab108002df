package io.quorate.cli.command.admin;

import io.quorate.cli.client.AdminClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Table;
import io.quorate.core.port.ControllerService.ReplicaView;
import io.quorate.server.http.controller.AdminApi;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate map}. */
@Command(name = "map", description = "Shows the leader and replicas of a key's partition, or of every partition.")
public final class MapCommand extends AdminCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "KEY", description = "The key. Default: all partitions.")
    private @Nullable String key;

    @Override
    protected void run(AdminClient admin, Output out) throws RequestFailedException {
        if (key == null) {
            AdminApi.Partitions partitions = admin.partitions();
            out.print(table(partitions.partitions()), partitions);
        } else {
            AdminApi.KeyRoute route = admin.route(key);
            out.print(
                    "partition  %s%nprimary    %s%nreplicas   %s%nterm       %s"
                            .formatted(
                                    route.partition(),
                                    route.primary().orElse("none"),
                                    String.join(", ", route.replicas()),
                                    route.term()),
                    route);
        }
    }

    private static String table(List<AdminApi.Partition> partitions) {
        Table table = new Table("PARTITION", "TERM", "LEADER", "REPLICAS", "LEARNERS", "STATE");
        for (AdminApi.Partition partition : partitions) {
            table.row(
                    partition.partition(),
                    partition.term(),
                    partition.leader().orElse("-"),
                    workers(partition.replicas()),
                    workers(partition.learners()),
                    partition.state() + (partition.detail().isEmpty() ? "" : ": " + partition.detail()));
        }
        return table.toString();
    }

    private static String workers(List<ReplicaView> replicas) {
        return replicas.isEmpty()
                ? "-"
                : replicas.stream().map(ReplicaView::worker).collect(Collectors.joining(" "));
    }
}
