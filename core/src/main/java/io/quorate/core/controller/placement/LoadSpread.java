package io.quorate.core.controller.placement;

import io.quorate.core.cluster.Member;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import io.quorate.core.message.HealthReport.PartitionLoad;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Where the leaders of the {@link BusyPartitions} are, and where one would compete with clearly less load. */
final class LoadSpread {
    /** A smaller gain may be noise, and the leader would move back. */
    private static final double MIN_GAIN_FACTOR = 1.5;

    /** Each of these partitions is compared with every worker. */
    private static final int MAX_PARTITIONS = 64;

    record Transfer(PartitionState partition, Member to) {}

    private final ClusterState state;
    private final Workers workers;
    private final SortedMap<String, List<PartitionLoad>> led;

    LoadSpread(ClusterState state, Workers workers, BusyPartitions busy) {
        this.state = state;
        this.workers = workers;
        this.led = busy.byLeader(state);
    }

    /** Returns the worthwhile transfers, the best first. Their targets may have no replica yet. */
    List<Transfer> transfers(List<RegisteredWorker> eligible) {
        if (led.isEmpty()) {
            return List.of();
        }
        Map<Member, Double> targets = new TreeMap<>();
        eligible.forEach(worker -> targets.put(worker.member(), competing(worker.id(), -1)));
        List<Transfer> transfers = new ArrayList<>();
        led.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(load -> -load.commands()))
                .limit(MAX_PARTITIONS)
                .forEachOrdered(load -> {
                    PartitionState partition = state.partition(load.partition()).orElseThrow();
                    double present = competing(partition.leader().orElseThrow().worker(), load.partition());
                    targets.forEach((target, there) -> {
                        if (MIN_GAIN_FACTOR * there < present) {
                            transfers.add(new Transfer(partition, target));
                        }
                    });
                });
        // The preferred leader is sent every entry at once, so it is the likeliest to win the election.
        transfers.sort(Comparator.<Transfer, Boolean>comparing(
                        each -> !each.partition.configuration().contains(each.to))
                .thenComparing(each -> targets.getOrDefault(each.to, 0.0))
                .thenComparingInt(
                        each -> each.partition.configuration().members().indexOf(each.to)));
        return List.copyOf(transfers);
    }

    /** Returns the load of a loop plus the mean of its process, without one partition. */
    private double competing(String worker, int partition) {
        List<String> siblings = workers.siblings(worker);
        double own = commands(worker, partition);
        return own
                + (own
                                + siblings.stream()
                                        .mapToLong(loop -> commands(loop, partition))
                                        .sum())
                        / (1 + siblings.size());
    }

    private long commands(String worker, int without) {
        return led.getOrDefault(worker, List.of()).stream()
                .filter(load -> load.partition() != without)
                .mapToLong(PartitionLoad::commands)
                .sum();
    }
}
