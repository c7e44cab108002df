package io.quorate.acceptance.torture.fault;

import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.machine.Network;
import java.util.List;
import java.util.SplittableRandom;

/** Injects network partitions and packet loss. */
record NetworkPartitions(Network network, SplittableRandom random) {
    private static final Group WORKERS = new Group("all workers", RunPlan.WORKERS);
    private static final Group CONTROLLERS = new Group("all controllers", RunPlan.CONTROLLERS);
    private static final Group ALL = new Group("all others", RunPlan.NODES);

    /** The nodes that the target is isolated from. It may be among them. */
    private record Group(String description, List<String> ids) {}

    /** The direction in which packets are dropped. */
    private record Direction(String description, boolean dropsSent, boolean dropsReceived) {}

    private static final List<Direction> DIRECTIONS = List.of(
            new Direction("both directions", true, true),
            new Direction("outwards", true, false),
            new Direction("inwards", false, true));

    /**
     * Isolates a node from some of the others.
     *
     * @param worker the usual target
     * @param controller the target in one case out of five
     */
    ActiveFault begin(String worker, String controller) {
        boolean targetsController = random.nextInt(5) == 0;
        String victim = targetsController ? controller : worker;
        Direction direction = any(DIRECTIONS);
        long millis = random.nextLong(500, random.nextBoolean() ? 3_000 : 12_000);
        Group others = targetsController ? any(List.of(CONTROLLERS, WORKERS, ALL)) : ofWorker(victim);
        for (String other : without(victim, others.ids())) {
            if (direction.dropsSent()) {
                network.cut(victim, other);
            }
            if (direction.dropsReceived()) {
                network.cut(other, victim);
            }
        }
        String what = victim + " cut from " + others.description() + ", " + direction.description();
        // A partition between two nodes affects both.
        return others.ids().size() == 1
                ? ActiveFault.timed(
                        what, millis, network::heal, victim, others.ids().getFirst())
                : ActiveFault.timed(what, millis, network::heal, victim);
    }

    ActiveFault losePackets(String victim) {
        network.losePackets(victim, RunPlan.NODES, 20);
        return ActiveFault.timed(
                "20 % packet loss at " + victim, random.nextLong(5_000, 20_000), network::heal, victim);
    }

    private Group ofWorker(String victim) {
        int choice = random.nextInt(4);
        if (choice > 0) {
            return List.of(WORKERS, CONTROLLERS, ALL).get(choice - 1);
        }
        String other = any(without(victim, RunPlan.WORKERS));
        return new Group(other, List.of(other));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> without(String victim, List<String> ids) {
        return ids.stream().filter(id -> !id.equals(victim)).toList();
    }
}
