package io.quorate.cli.command.admin;

import io.quorate.api.Partitioning;
import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.Table;
import io.quorate.core.port.ControllerService.PartitionView;
import io.quorate.core.port.ControllerService.ReplicaView;
import io.quorate.http.controller.AdminApi;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Urls;
import io.quorate.transfer.admin.AdminClient;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate map}. */
@Command(name = "map", description = "Shows the leader and replicas of a key's partition, or of every partition.")
public final class MapCommand extends AdminCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "KEY", description = "The key. Default: all partitions.")
    private @Nullable String key;

    @Mixin
    private DatabaseOption database = new DatabaseOption();

    @Override
    protected void run(AdminClient admin) throws CommandFailedException {
        if (key == null) {
            AdminApi.Partitions partitions = admin.partitions();
            out.print(table(partitions.partitions(), partitions.summary().hasSlots()), partitions);
        } else {
            AdminApi.KeyRoute route =
                    admin.get("/map?key=" + Urls.encode(key) + database.parameter(), AdminApi.KeyRoute.class);
            out.print(
                    "partition  %s%nprimary    %s%nreplicas   %s%nterm       %s"
                                    .formatted(
                                            route.partition(),
                                            route.primary().orElse("none"),
                                            String.join(", ", route.replicas()),
                                            route.term())
                            + route.slot().map("%nslot       %s"::formatted).orElse(""),
                    route);
        }
    }

    private static String table(List<PartitionView> partitions, boolean hasSlots) {
        Table table = new Table(
                hasSlots ? "PARTITION (SLOTS)" : "PARTITION", "TERM", "LEADER", "REPLICAS", "LEARNERS", "STATE");
        for (PartitionView partition : partitions) {
            int number = partition.partition();
            int slots = Partitioning.SLOTS / partitions.size();
            table.row(
                    number + (hasSlots ? " (" + number * slots + "-" + ((number + 1) * slots - 1) + ")" : ""),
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
