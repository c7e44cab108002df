package io.quorate.simulation.fault;

import io.quorate.simulation.check.GrowthCheck;
import io.quorate.simulation.cluster.Coverage.GrowthStep;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedNodes;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Takes a cluster from one node to three, and crashes nodes at the steps of that growth, in addition to the planned faults.
 * Once the faults have ended, it replaces one voter and drains another.
 */
public final class GrowthScenario {
    /** The nodes join within this time of each other. */
    private static final long MAX_JOIN_MICROS = 12_000_000;

    /** A run without faults has a leader for every partition by then. */
    public static final long SERVING_MICROS = 4_000_000;

    private static final int NODES = 3;
    private static final double RACE_PROBABILITY = 0.4;
    private static final double CRASH_PROBABILITY = 0.5;
    private static final long MAX_CRASH_DELAY_MICROS = 5_000;
    private static final long[] MAX_OUTAGES_MICROS = {60_000, 1_500_000, 12_000_000};

    private final SimulatedCluster cluster;
    private final SimulatedNodes nodes;
    private final GrowthCheck check;
    private final RandomGenerator random;

    /** The steps at which a node is still to crash. */
    private final List<GrowthStep> armed = new ArrayList<>();

    private boolean withFaults;
    private boolean isStopped;

    public GrowthScenario(SimulatedCluster cluster, SimulatedNodes nodes) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.check = new GrowthCheck(cluster, nodes);
        this.random = cluster.time.random;
    }

    /** Schedules two joins. With faults, the first may precede the placement of the partitions. */
    public void start(boolean faults) {
        withFaults = faults;
        for (GrowthStep step : GrowthStep.values()) {
            if (withFaults && cluster.time.chance(CRASH_PROBABILITY)) {
                armed.add(step);
            }
        }
        long second = withFaults && cluster.time.chance(0.2) ? 0 : SERVING_MICROS + random.nextLong(MAX_JOIN_MICROS);
        long third = second + random.nextLong(cluster.time.chance(RACE_PROBABILITY) ? 2_000 : MAX_JOIN_MICROS);
        cluster.time.after(second * 1_000, cluster::join);
        cluster.time.after(third * 1_000, cluster::join);
    }

    /** Runs after each metadata commit and each change of the nodes. */
    public void observe() {
        check.check();
        if (!armed.isEmpty()) {
            nodes.steps().stream().filter(armed::remove).forEach(this::crashSoon);
        }
    }

    private void crashSoon(GrowthStep step) {
        cluster.time.within(1, MAX_CRASH_DELAY_MICROS, () -> {
            List<SimulatedWorker> victims = switch (random.nextInt(5)) {
                case 0 -> List.copyOf(cluster.workers);
                case 1, 2 -> cluster.workers.stream().filter(nodes::isActive).toList();
                default -> List.of(cluster.time.any(cluster.workers));
            };
            victims.stream().filter(node -> !isStopped && node.isUp()).forEach(node -> crash(node, step));
        });
    }

    private void crash(SimulatedWorker node, GrowthStep step) {
        cluster.time.publish(new Event.FaultInjected(-1, "crash at " + step, Optional.of(node.id)));
        node.crash();
        cluster.time.within(1_000, MAX_OUTAGES_MICROS[random.nextInt(MAX_OUTAGES_MICROS.length)], node::startIfDown);
    }

    public void stop() {
        armed.clear();
        isStopped = true;
    }

    /**
     * Checks, after the planned faults, that the cluster has grown, and that it replaces and drains a voter.
     *
     * @param calls starts some seconds of client calls
     */
    public void finish(Runnable calls) {
        while (cluster.workers.size() < NODES) {
            cluster.addWorker();
        }
        check.awaitGrown();
        // The operator stops cancelling drains after two polls without any.
        cluster.time.runFor(3 * Operator.POLL_NANOS);
        if (withFaults) {
            calls.run();
            SimulatedWorker lost = anyVoter();
            lost.losePower();
            cluster.addWorker();
            check.awaitGrown();
            // The end of an earlier fault may have started it.
            lost.startIfDown();
        } else {
            cluster.addWorker();
        }
        check.awaitGrown();

        calls.run();
        SimulatedWorker leaving = anyVoter();
        cluster.controllers.drain(leaving.id, true);
        check.await(leaving.id + " is not drained", () -> check.drained().contains(leaving.id));
    }

    private SimulatedWorker anyVoter() {
        return cluster.time.any(cluster.workers.stream().filter(nodes::votes).toList());
    }
}
