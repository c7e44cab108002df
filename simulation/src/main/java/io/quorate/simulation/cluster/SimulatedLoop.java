package io.quorate.simulation.cluster;

import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.machine.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The event loop of a worker: what arrives while it is busy makes one turn together afterwards, as it does in the
 * product.
 */
final class SimulatedLoop {
    private static final long LEAST_BUSY_NANOS = 1_000;
    private static final long MOST_BUSY_NANOS = 3_000_000;

    private final SimulatedWorker worker;
    private final SimulatedCluster world;
    private final Timeline time;
    private final List<Consumer<WorkerCore>> arrived = new ArrayList<>();
    private long busyUntilNanos;
    private long pausedUntilNanos;

    SimulatedLoop(SimulatedWorker worker, SimulatedCluster world) {
        this.worker = worker;
        this.world = world;
        this.time = world.time;
    }

    /** Loses what waited, as the process ended. */
    void end() {
        arrived.clear();
        busyUntilNanos = 0;
        pausedUntilNanos = 0;
    }

    void pause(long nanos) {
        pausedUntilNanos = Math.max(pausedUntilNanos, time.nanos() + nanos);
        busyFor(nanos);
    }

    boolean isPaused() {
        return time.nanos() < pausedUntilNanos;
    }

    /** Ends a pause before its time. */
    void resume() {
        pausedUntilNanos = 0;
        busyUntilNanos = 0;
        later();
    }

    /** Takes no input for that long. */
    void busyFor(long nanos) {
        busyUntilNanos = Math.max(busyUntilNanos, time.nanos() + nanos);
    }

    /** Takes an input into a turn, at once or later together with others. */
    void take(Consumer<WorkerCore> input) {
        if (arrived.isEmpty() && !isBusy()) {
            turn(List.of(input));
            return;
        }
        arrived.add(input);
        if (arrived.size() == 1) {
            later();
        }
    }

    private boolean isBusy() {
        return time.nanos() < busyUntilNanos;
    }

    private void later() {
        worker.whileAlive(busyUntilNanos - time.nanos(), this::takeArrived);
    }

    private void takeArrived() {
        if (isBusy()) {
            later();
            return;
        }
        List<Consumer<WorkerCore>> inputs = List.copyOf(arrived);
        arrived.clear();
        if (inputs.size() > 1) {
            world.coverage().happened(Coverage.Happening.SEVERAL_IN_ONE_TURN);
        }
        turn(inputs);
    }

    private void turn(List<Consumer<WorkerCore>> inputs) {
        if (time.chance(world.conditions().busyTurns())) {
            busyFor(time.random().nextLong(LEAST_BUSY_NANOS, MOST_BUSY_NANOS));
        }
        worker.turn(inputs);
    }
}
