package io.quorate.core.controller.placement;

import io.quorate.core.cluster.Member;
import io.quorate.core.controller.state.RegisteredWorker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Proposes which workers keep a partition: those that it meets first on the ring, in different regions and zones as far as
 * there are enough, none of them loaded beyond its share.
 *
 * <p>V. Mirrokni, M. Thorup, M. Zadimoghaddam: "Consistent Hashing with Bounded Loads", SODA 2018. The same workers
 * always give the same proposal.
 */
final class Placement {
    private static final int NOBODY = -1;

    private final List<RegisteredWorker> workers;
    private final Ring ring;
    private final Crowding crowding;

    /**
     * @param workers those that can be given something to carry
     */
    Placement(List<RegisteredWorker> workers, String leaderRegion) {
        this.crowding = new Crowding(leaderRegion);
        this.workers = List.copyOf(workers);
        this.ring = new Ring(workers);
    }

    List<RegisteredWorker> workers() {
        return workers;
    }

    /**
     * The members of every partition of a new cluster, the preferred primary first.
     *
     * @param replicas at most the number of workers
     */
    List<List<Member>> all(int partitions, int replicas) {
        int[] carried = new int[workers.size()];
        int most = share(partitions * replicas);
        int[][] proposal = new int[partitions][replicas];
        for (int partition = 0; partition < partitions; partition++) {
            int[] met = ring.from(partition);
            boolean[] taken = new boolean[workers.size()];
            for (int place = 0; place < replicas; place++) {
                int next = next(met, taken, carried, most);
                proposal[partition][place] = next;
                taken[next] = true;
                carried[next]++;
            }
        }
        Leveling leveling = new Leveling(workers, proposal, crowding);
        leveling.levelReplicas();
        leveling.levelPrimaries();
        return Arrays.stream(proposal).map(this::members).toList();
    }

    private List<Member> members(int[] places) {
        List<Member> members = new ArrayList<>(places.length);
        for (int place : places) {
            members.add(workers.get(place).member());
        }
        return members;
    }

    /**
     * A worker for one more replica.
     *
     * @param members those that the partition keeps
     * @param load how many replicas a worker carries
     * @return empty when every worker has a replica
     */
    Optional<Member> spare(int partition, Collection<Member> members, ToIntFunction<RegisteredWorker> load) {
        return spare(partition, members, load, _ -> true);
    }

    /** The same, among the workers that are allowed. */
    Optional<Member> spare(
            int partition,
            Collection<Member> members,
            ToIntFunction<RegisteredWorker> load,
            Predicate<RegisteredWorker> allowed) {
        int[] loads = new int[workers.size()];
        boolean[] taken = new boolean[workers.size()];
        for (int worker = 0; worker < loads.length; worker++) {
            String id = workers.get(worker).id();
            loads[worker] = load.applyAsInt(workers.get(worker));
            taken[worker] = members.stream().anyMatch(member -> member.worker().equals(id));
        }
        int[] met = Arrays.stream(ring.from(partition))
                .filter(worker -> allowed.test(workers.get(worker)))
                .toArray();
        int next = next(met, taken, loads, share(Arrays.stream(loads).sum()) + 1);
        return next == NOBODY ? Optional.empty() : Optional.of(workers.get(next).member());
    }

    /** Of those in the least crowded places, the first met that is below its share, else the first met. */
    private int next(int[] met, boolean[] taken, int[] loads, int most) {
        List<String> zones = new ArrayList<>();
        for (int worker = 0; worker < taken.length; worker++) {
            if (taken[worker]) {
                zones.add(workers.get(worker).zone());
            }
        }
        int best = NOBODY;
        int bestRank = Integer.MAX_VALUE;
        for (int worker : met) {
            if (taken[worker]) {
                continue;
            }
            int rank = 2 * crowding.of(workers.get(worker).zone(), zones) + (loads[worker] < most ? 0 : 1);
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

    private int share(int of) {
        return workers.isEmpty() ? 0 : (of + workers.size() - 1) / workers.size();
    }
}
