package io.quorate.simulation.cluster;

import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.machine.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A worker's event loop. As in production, inputs that arrive while it is busy are handled in one iteration. */
final class SimulatedLoop {
    private static final long MIN_BUSY_NANOS = 1_000;
    private static final long MAX_BUSY_NANOS = 3_000_000;

    private final SimulatedWorker worker;
    private final SimulatedCluster cluster;
    private final Timeline time;
    private final List<Consumer<WorkerCore>> queued = new ArrayList<>();
    private long busyUntilNanos;
    private long pausedUntilNanos;

    /** A client may send its next request while the effects of an iteration are executed. */
    private boolean isRunning;

    SimulatedLoop(SimulatedWorker worker, SimulatedCluster cluster) {
        this.worker = worker;
        this.cluster = cluster;
        this.time = cluster.time;
    }

    /** Discards the queued inputs when the process stops. */
    void stop() {
        queued.clear();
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

    void resume() {
        pausedUntilNanos = 0;
        busyUntilNanos = 0;
        scheduleDrain();
    }

    /** Queues all inputs for this long. */
    void busyFor(long nanos) {
        busyUntilNanos = Math.max(busyUntilNanos, time.nanos() + nanos);
    }

    /** Handles the input immediately, or queues it if the loop is busy. */
    void submit(Consumer<WorkerCore> input) {
        if (queued.isEmpty() && !isBusy() && !isRunning) {
            runIteration(List.of(input));
            return;
        }
        queued.add(input);
        if (queued.size() == 1) {
            scheduleDrain();
        }
    }

    private boolean isBusy() {
        return time.nanos() < busyUntilNanos;
    }

    private void scheduleDrain() {
        worker.whileAlive(busyUntilNanos - time.nanos(), this::drain);
    }

    private void drain() {
        if (isBusy()) {
            scheduleDrain();
            return;
        }
        List<Consumer<WorkerCore>> inputs = List.copyOf(queued);
        queued.clear();
        if (inputs.size() > 1) {
            cluster.coverage.record(Coverage.RareEvent.INPUTS_BATCHED);
        }
        runIteration(inputs);
    }

    private void runIteration(List<Consumer<WorkerCore>> inputs) {
        if (time.chance(cluster.profile.busyProbability())) {
            busyFor(time.random.nextLong(MIN_BUSY_NANOS, MAX_BUSY_NANOS));
        }
        isRunning = true;
        worker.runIteration(inputs);
        isRunning = false;
    }
}
