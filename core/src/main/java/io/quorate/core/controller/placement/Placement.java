package io.quorate.core.controller.placement;

import io.quorate.core.cluster.Location;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.controller.state.RegisteredWorker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Chooses a partition's workers: the first ones on the hash ring that are in distinct regions, zones and machines,
 * where possible, and below their fair share. No two are loops of one process. The result is deterministic.
 *
 * <p>V. Mirrokni, M. Thorup, M. Zadimoghaddam: "Consistent Hashing with Bounded Loads", SODA 2018.
 */
final class Placement {
    private static final int NONE = -1;

    private final List<RegisteredWorker> workers;
    private final List<Location> locations;
    private final List<ProcessId> processes;
    private final HashRing ring;
    private final PlacementPenalty penalty;

    /**
     * @param workers those eligible for replicas
     * @param locations theirs, in the same order
     */
    Placement(List<RegisteredWorker> workers, List<Location> locations, String leaderRegion) {
        this.locations = List.copyOf(locations);
        this.penalty = new PlacementPenalty(leaderRegion);
        this.workers = List.copyOf(workers);
        this.processes = workers.stream().map(worker -> worker.loop().process()).toList();
        this.ring = new HashRing(workers);
    }

    boolean isFor(List<RegisteredWorker> eligible, List<Location> theirLocations) {
        return workers.equals(eligible) && locations.equals(theirLocations);
    }

    /**
     * Returns the members of every partition of a new cluster, preferred leader first.
     *
     * @param replicas at most the number of processes
     */
    List<List<Member>> all(int partitions, int replicas) {
        int[] loads = new int[workers.size()];
        int maxLoad = fairShare(partitions * replicas);
        int[][] proposal = new int[partitions][replicas];
        for (int partition = 0; partition < partitions; partition++) {
            int[] ringOrder = ring.from(partition);
            List<ProcessId> occupied = new ArrayList<>();
            List<Location> used = new ArrayList<>();
            for (int position = 0; position < replicas; position++) {
                int next = next(ringOrder, used, occupied, loads, maxLoad);
                occupied.add(processes.get(next));
                used.add(locations.get(next));
                proposal[partition][position] = next;
                loads[next]++;
            }
        }
        PlacementBalancer balancer = new PlacementBalancer(processes, locations, proposal, penalty);
        balancer.balanceReplicas();
        balancer.balanceLeaders();
        return Arrays.stream(proposal).map(this::members).toList();
    }

    private List<Member> members(int[] positions) {
        return Arrays.stream(positions)
                .mapToObj(position -> workers.get(position).member())
                .toList();
    }

    /**
     * Chooses an allowed worker for an additional replica; empty if all their processes already have one.
     *
     * @param load returns a worker's replica count
     */
    Optional<Member> pickWorker(
            int partition,
            Collection<Member> members,
            ToIntFunction<RegisteredWorker> load,
            Predicate<RegisteredWorker> allowed) {
        int[] loads = workers.stream().mapToInt(load).toArray();
        List<Location> used = IntStream.range(0, workers.size())
                .filter(worker -> members.stream()
                        .map(Member::worker)
                        .anyMatch(workers.get(worker).id()::equals))
                .mapToObj(locations::get)
                .toList();
        int[] ringOrder = Arrays.stream(ring.from(partition))
                .filter(worker -> allowed.test(workers.get(worker)))
                .toArray();
        List<ProcessId> occupied = members.stream().map(Member::process).toList();
        int maxLoad = fairShare(Arrays.stream(loads).sum()) + 1;
        int next = next(ringOrder, used, occupied, loads, maxLoad);
        if (next == NONE) {
            return Optional.empty();
        }
        // A later move between the loops of a process is expensive, so the least loaded one is chosen.
        for (int worker : ringOrder) {
            if (loads[worker] < loads[next] && processes.get(worker).equals(processes.get(next))) {
                next = worker;
            }
        }
        return Optional.of(workers.get(next).member());
    }

    /** Returns the first worker on the ring with the lowest penalty, preferring one below its share. */
    private int next(int[] ringOrder, List<Location> used, List<ProcessId> occupied, int[] loads, int maxLoad) {
        int best = NONE;
        int bestRank = Integer.MAX_VALUE;
        for (int worker : ringOrder) {
            if (occupied.contains(processes.get(worker))) {
                continue;
            }
            int rank = 2 * penalty.of(locations.get(worker), used) + (loads[worker] < maxLoad ? 0 : 1);
            if (rank < bestRank) {
                best = worker;
                bestRank = rank;
            }
            if (rank == 0) {
                return worker;
            }
        }
        return best;
    }

    private int fairShare(int total) {
        return workers.isEmpty() ? 0 : Math.ceilDiv(total, workers.size());
    }
}
