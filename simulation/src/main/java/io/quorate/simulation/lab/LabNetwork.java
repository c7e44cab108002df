package io.quorate.simulation.lab;

import io.quorate.simulation.machine.SimulatedNetwork;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.recording.RecordedWorker;
import io.quorate.simulation.recording.Recording;
import io.quorate.simulation.recording.Recording.Flight.Delivery;
import io.quorate.simulation.recording.RecordingBuilder;
import java.util.Random;

/**
 * The lab's network. Each link has a constant latency, so messages stay in order and are easy to follow. It also
 * carries the client's calls and the prototype's messages.
 */
record LabNetwork(long seed, Timeline time, SimulatedNetwork network, RecordingBuilder recording) {
    private static final long MIN_LAG_MICROS = 9_000;
    private static final int LAG_SPREAD_MICROS = 3_000;

    LabNetwork connectAll() {
        network.faults(0, 0, SimulatedNetwork.MIN_DELAY_MICROS);
        for (String one : Click.PROCESSES) {
            repair(one, Recording.CLIENT);
            repair(Recording.CLIENT, one);
            Click.PROCESSES.forEach(other -> repair(one, other));
        }
        return this;
    }

    /** Restores a link with its seed-dependent latency, which is the same in every model. */
    void repair(String from, String to) {
        network.repair(from, to);
        network.lag(from, to, MIN_LAG_MICROS + new Random(seed ^ (from + to).hashCode()).nextInt(LAG_SPREAD_MICROS));
    }

    boolean isDown(String process) {
        return process.equals(Recording.CONTROLLER)
                ? !recording.cluster().up()
                : Click.WORKERS.contains(process) && recording.worker(process).state() == RecordedWorker.State.DOWN;
    }

    long nanos(String from, String to) {
        return network.lagMicros(from, to) * 1_000;
    }

    void send(String from, String to, String label, Runnable arrive) {
        if (network.isCut(from, to)) {
            recording.messageSent(from, to, label, nanos(from, to), Delivery.BLOCKED);
            return;
        }
        int index = recording.messageSent(from, to, label, nanos(from, to), Delivery.ARRIVES);
        time.after(nanos(from, to), () -> {
            if (isDown(to) || network.isCut(from, to)) {
                recording.messageDropped(index);
            } else {
                arrive.run();
            }
        });
    }
}
