package io.quorate.simulation.fault;

import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Injects network partitions and slow links, and repairs them after a random time. */
public final class LinkFaults {
    private final SimulatedCluster cluster;
    private final Timeline time;

    public LinkFaults(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.time = cluster.time;
    }

    /** Drops all messages from one worker to another for a while. */
    void cut(SimulatedWorker from, SimulatedWorker to, RandomGenerator random) {
        cluster.network.cut(from.id, to.id);
        later(random, 100_000, 2_000_000, () -> {
            cluster.network.repair(from.id, to.id);
            from.submit(core -> core.linkUp(to.id, from.now()));
        });
    }

    /** Delays messages between two workers for a while. */
    void slow(SimulatedWorker one, SimulatedWorker other, RandomGenerator random) {
        long micros = random.nextLong(20_000, 1_000_000);
        cluster.network.slow(one.id, other.id, micros);
        later(random, 500_000, 5_000_000, () -> cluster.network.slow(one.id, other.id, 0));
    }

    /** Cuts a worker off from the controllers, the other workers or both. Clients still reach it. */
    void isolate(SimulatedWorker worker, RandomGenerator random) {
        isolate(worker, random.nextInt(3), random);
    }

    /** Cuts a worker off from all other nodes. Clients still reach it. */
    void isolateFromAll(SimulatedWorker worker, RandomGenerator random) {
        isolate(worker, 0, random);
    }

    private void isolate(SimulatedWorker worker, int from, RandomGenerator random) {
        List<String> others = new ArrayList<>();
        if (from != 1) {
            cluster.workers.forEach(other -> others.add(other.id));
        }
        if (from != 2) {
            cluster.controllers.all().forEach(controller -> others.add(controller.id));
        }
        others.remove(worker.id);
        separate(List.of(worker.id), others, random.nextLong(300_000, 8_000_000));
    }

    /** Splits workers and controllers randomly into two groups that cannot reach each other. */
    void split(RandomGenerator random) {
        List<String> one = new ArrayList<>();
        List<String> other = new ArrayList<>();
        cluster.workers.forEach(worker -> (random.nextBoolean() ? one : other).add(worker.id));
        cluster.controllers.all().forEach(controller -> (random.nextBoolean() ? one : other).add(controller.id));
        separate(one, other, random.nextLong(300_000, 8_000_000));
    }

    private void separate(List<String> some, List<String> others, long micros) {
        for (String one : some) {
            for (String other : others) {
                cluster.network.cut(one, other);
                cluster.network.cut(other, one);
            }
        }
        time.after(micros * 1_000, () -> {
            for (String one : some) {
                for (String other : others) {
                    cluster.network.repair(one, other);
                    cluster.network.repair(other, one);
                }
            }
            notifyLinksUp();
        });
    }

    public void notifyLinksUp() {
        for (SimulatedWorker one : cluster.workers) {
            for (SimulatedWorker other : cluster.workers) {
                if (one != other && cluster.network.reaches(one.id, other.id)) {
                    one.submit(core -> core.linkUp(other.id, one.now()));
                }
            }
        }
    }

    private void later(RandomGenerator random, long fromMicros, long toMicros, Runnable action) {
        time.after(random.nextLong(fromMicros, toMicros) * 1_000, action);
    }
}
