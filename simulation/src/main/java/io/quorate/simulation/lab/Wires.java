package io.quorate.simulation.lab;

import io.quorate.simulation.machine.SimulatedNetwork;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.recording.Film;
import io.quorate.simulation.recording.Film.Flight.Fate;
import io.quorate.simulation.recording.Reel;
import io.quorate.simulation.recording.WorkerScene;
import java.util.Random;

/**
 * The network of the lab. Each line keeps an even pace, so messages stay in order and can be followed with the eye. It also
 * carries what is no message of Quorate: calls of the client, and all of the prototype.
 */
record Wires(long seed, Timeline time, SimulatedNetwork network, Reel reel) {
    private static final long LEAST_LAG_MICROS = 9_000;
    private static final int LAG_SPREAD_MICROS = 3_000;

    /** Lays all lines. */
    Wires laid() {
        network.faults(0, 0, SimulatedNetwork.LEAST_DELAY_MICROS);
        for (String one : Click.PROCESSES) {
            mend(one, Film.CLIENT);
            mend(Film.CLIENT, one);
            Click.PROCESSES.forEach(other -> mend(one, other));
        }
        return this;
    }

    /** Gives a line the pace that the seed has for it, which is the same in every model. */
    void mend(String from, String to) {
        network.mend(from, to);
        network.lag(from, to, LEAST_LAG_MICROS + new Random(seed ^ (from + to).hashCode()).nextInt(LAG_SPREAD_MICROS));
    }

    boolean isDown(String process) {
        return Click.WORKERS.contains(process) && reel.worker(process).state() == WorkerScene.State.DOWN;
    }

    long nanos(String from, String to) {
        return network.lagMicros(from, to) * 1_000;
    }

    void send(String from, String to, String label, Runnable arrive) {
        if (network.isCut(from, to)) {
            reel.fly(from, to, label, nanos(from, to), Fate.BLOCKED);
            return;
        }
        int flight = reel.fly(from, to, label, nanos(from, to), Fate.ARRIVES);
        time.after(nanos(from, to), () -> {
            if (isDown(to) || network.isCut(from, to)) {
                reel.miss(flight);
            } else {
                arrive.run();
            }
        });
    }
}
