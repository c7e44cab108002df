package io.quorate.core.controller.placement;

import io.quorate.core.cluster.Location;
import io.quorate.core.cluster.ProcessId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Evens out an initial placement, so that a new cluster needs no rebalancing. Workers are identified by list index. */
final class PlacementBalancer {
    /** Replaces one worker with another in a partition's members, if possible. */
    private interface Change {
        boolean tryMove(int[] members, int from, int to);
    }

    private static final int NOT_FOUND = -1;

    private final List<ProcessId> processes;
    private final List<Location> locations;
    private final int[][] proposal;
    private final PlacementPenalty penalty;

    /** The partitions of each worker. */
    private final List<SortedSet<Integer>> partitions = new ArrayList<>();

    /**
     * @param proposal the members of each partition, changed in place
     */
    PlacementBalancer(List<ProcessId> processes, List<Location> locations, int[][] proposal, PlacementPenalty penalty) {
        this.locations = locations;
        this.penalty = penalty;
        this.processes = processes;
        this.proposal = proposal;
        processes.forEach(_ -> partitions.add(new TreeSet<>()));
        for (int partition = 0; partition < proposal.length; partition++) {
            for (int member : proposal[partition]) {
                partitions.get(member).add(partition);
            }
        }
    }

    /** Moves replicas between workers whose counts differ by two or more, where zones allow. */
    void balanceReplicas() {
        int[] loads = partitions.stream().mapToInt(Set::size).toArray();
        balance(loads, (members, from, to) -> {
            int position = indexOf(members, from);
            boolean fits =
                    position != NOT_FOUND && processesAllow(members, from, to) && locationsAllow(members, from, to);
            if (fits) {
                members[position] = to;
            }
            return fits;
        });
    }

    /** Reorders members until preferred-leader counts differ by at most one, where possible. */
    void balanceLeaders() {
        int[] loads = new int[processes.size()];
        for (int[] members : proposal) {
            loads[members[0]]++;
        }
        balance(loads, (members, from, to) -> {
            int position = indexOf(members, to);
            boolean fits = members[0] == from
                    && position > 0
                    && (penalty.inLeaderRegion(zone(to)) || !penalty.inLeaderRegion(zone(from)));
            if (fits) {
                members[0] = to;
                members[position] = from;
            }
            return fits;
        });
    }

    private void balance(int[] loads, Change change) {
        int rounds = proposal.length * loads.length;
        for (int round = 0; round < rounds && oneStep(loads, change); round++) {
            // Each step reduces the imbalance, so the limit is only a safeguard.
        }
    }

    private boolean oneStep(int[] loads, Change change) {
        List<Integer> ascending = byLoad(loads, 1);
        for (int from : byLoad(loads, -1)) {
            for (int to : ascending) {
                if (loads[from] - loads[to] <= 1) {
                    break;
                }
                if (changeOne(from, to, change)) {
                    loads[from]--;
                    loads[to]++;
                    return true;
                }
            }
        }
        return false;
    }

    private boolean changeOne(int from, int to, Change change) {
        for (int partition : partitions.get(from)) {
            if (change.tryMove(proposal[partition], from, to)) {
                partitions.get(to).add(partition);
                if (indexOf(proposal[partition], from) == NOT_FOUND) {
                    partitions.get(from).remove(partition);
                }
                return true;
            }
        }
        return false;
    }

    /** The workers, ascending by load for a positive direction, else descending. */
    private static List<Integer> byLoad(int[] loads, int direction) {
        return IntStream.range(0, loads.length)
                .boxed()
                .sorted(Comparator.comparingInt(worker -> direction * loads[worker]))
                .toList();
    }

    private boolean processesAllow(int[] members, int from, int to) {
        return IntStream.of(members)
                .noneMatch(member -> member != from && processes.get(member).equals(processes.get(to)));
    }

    private boolean locationsAllow(int[] members, int from, int to) {
        List<Location> others = IntStream.of(members)
                .filter(member -> member != from)
                .mapToObj(locations::get)
                .toList();
        return penalty.of(locations.get(to), others) <= penalty.of(locations.get(from), others);
    }

    private String zone(int worker) {
        return locations.get(worker).zone();
    }

    private static int indexOf(int[] members, int worker) {
        for (int position = 0; position < members.length; position++) {
            if (members[position] == worker) {
                return position;
            }
        }
        return NOT_FOUND;
    }
}
