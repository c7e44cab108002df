package io.quorate.acceptance.torture.fault;

import io.quorate.acceptance.torture.cluster.NodeUnderTest;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.machine.Network;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Injects network partitions and packet loss. */
final class NetworkPartitions {
    private final Network network;

    NetworkPartitions(Network network) {
        this.network = network;
    }

    /** The direction in which packets are dropped. */
    private enum Direction {
        BOTH("both directions"),
        OUT("outwards"),
        IN("inwards");

        private final String description;

        Direction(String description) {
            this.description = description;
        }
    }

    /**
     * Isolates a node from some of the others.
     *
     * @param worker the usual target
     * @param controller the target in one case out of five
     */
    ActiveFault begin(SplittableRandom random, NodeUnderTest worker, NodeUnderTest controller) {
        boolean targetsController = random.nextInt(5) == 0;
        String victim = (targetsController ? controller : worker).id();
        Direction direction = Direction.values()[random.nextInt(Direction.values().length)];
        long millis = random.nextLong(500, random.nextBoolean() ? 3_000 : 12_000);
        Others others = targetsController ? ofController(random, victim) : ofWorker(random, victim);
        others.ids().forEach(other -> cut(victim, other, direction));
        return ActiveFault.timed(
                victim + " cut from " + others.description() + ", " + direction.description,
                others.affectedWith(victim),
                System.nanoTime(),
                millis,
                network::heal);
    }

    ActiveFault losePackets(SplittableRandom random, String victim) {
        network.losePackets(victim, RunPlan.NODES, 20);
        return ActiveFault.timed(
                "20 % packet loss at " + victim,
                victim,
                System.nanoTime(),
                random.nextLong(5_000, 20_000),
                network::heal);
    }

    private void cut(String victim, String other, Direction direction) {
        if (direction != Direction.IN) {
            network.cut(victim, other);
        }
        if (direction != Direction.OUT) {
            network.cut(other, victim);
        }
    }

    /** The nodes that the target is isolated from. */
    private record Others(String description, List<String> ids) {
        /** Returns the affected nodes. A partition between two nodes affects both. */
        Set<String> affectedWith(String victim) {
            Set<String> affected = new TreeSet<>(Set.of(victim));
            if (ids.size() == 1) {
                affected.addAll(ids);
            }
            return affected;
        }
    }

    private Others ofWorker(SplittableRandom random, String victim) {
        List<String> workers = without(victim, RunPlan.WORKERS);
        return switch (random.nextInt(4)) {
            case 0 -> {
                String other = workers.get(random.nextInt(workers.size()));
                yield new Others(other, List.of(other));
            }
            case 1 -> new Others("all workers", workers);
            case 2 -> new Others("all controllers", RunPlan.CONTROLLERS);
            default -> new Others("all others", without(victim, RunPlan.NODES));
        };
    }

    private Others ofController(SplittableRandom random, String victim) {
        return switch (random.nextInt(3)) {
            case 0 -> new Others("all controllers", without(victim, RunPlan.CONTROLLERS));
            case 1 -> new Others("all workers", RunPlan.WORKERS);
            default -> new Others("all others", without(victim, RunPlan.NODES));
        };
    }

    private static List<String> without(String victim, List<String> ids) {
        return ids.stream().filter(id -> !id.equals(victim)).toList();
    }
}
