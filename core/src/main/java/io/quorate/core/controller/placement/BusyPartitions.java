package io.quorate.core.controller.placement;

import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.HealthReport;
import io.quorate.core.message.HealthReport.PartitionLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the partitions that have far more than their share of the commands, such as that of a Redis database (ADR 82). */
public final class BusyPartitions {
    private static final long MIN_COMMANDS = 100;
    private static final int TIMES_THE_MEAN = 2;

    /** A partition becomes busy after this many rounds with such a load, and its rate is smoothed over as many. */
    private static final int BUSY_ROUNDS = 10;

    /** It is forgotten after this many in a row without. */
    private static final int QUIET_ROUNDS = 30;

    private static final class Load {
        private double commands;
        private int busyRounds;
        private int quietRounds;
        private final SortedSet<Integer> databases = new TreeSet<>();
    }

    private final SortedMap<Integer, Load> loads = new TreeMap<>();

    /** Takes the current reports of all workers, once a second. */
    public void update(List<HealthReport> reports, int partitions) {
        long mean = reports.stream().mapToLong(HealthReport::commands).sum() / Math.max(1, partitions);
        loads.values().removeIf(load -> ++load.quietRounds > QUIET_ROUNDS);
        reports.stream()
                .flatMap(report -> report.busiest().stream())
                .filter(reported -> reported.commands() >= Math.max(MIN_COMMANDS, TIMES_THE_MEAN * mean))
                .forEach(reported -> {
                    Load load = loads.computeIfAbsent(reported.partition(), _ -> new Load());
                    load.quietRounds = 0;
                    load.busyRounds = Math.min(BUSY_ROUNDS, load.busyRounds + 1);
                    load.commands += (reported.commands() - load.commands) / load.busyRounds;
                    load.databases.addAll(reported.databases());
                });
    }

    boolean contains(PartitionState partition) {
        Load load = loads.get(partition.partition());
        return load != null && load.busyRounds == BUSY_ROUNDS;
    }

    /** Returns the busy partitions that have a leader, by its worker ID. */
    public SortedMap<String, List<PartitionLoad>> byLeader(ClusterState state) {
        SortedMap<String, List<PartitionLoad>> led = new TreeMap<>();
        loads.forEach((partition, load) -> state.partition(partition)
                .filter(this::contains)
                .flatMap(PartitionState::leader)
                .ifPresent(leader -> led.computeIfAbsent(leader.worker(), _ -> new ArrayList<>())
                        .add(new PartitionLoad(partition, Math.round(load.commands), List.copyOf(load.databases)))));
        return led;
    }
}
