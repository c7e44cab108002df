package io.quorate.simulation.queue;

import io.quorate.api.Bytes;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;

/** The clients of one Redis database that has long requests and redelivery. */
public final class QueueClients extends DatabaseClient {
    private static final double SHARE = 0.15;
    private static final double COUNTERS = 0.4;
    private static final double SEQUENCES = 0.1;

    /** How often two clients use the counters at once. */
    private static final double OVERLAPS = 0.4;

    private final Counters counters = new Counters(this);
    private final Sequence sequence = new Sequence(this);
    private final Jobs jobs = new Jobs(this, DATABASE);

    public QueueClients(SimulatedCluster cluster, ReplicaChecks invariants) {
        super(cluster, invariants, SHARE, Feature.LONG_REQUESTS, Feature.REDELIVERY);
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        if (!cluster.has(Feature.LONG_REQUESTS)) {
            jobs.operate(worker);
        } else if (time.chance(COUNTERS)) {
            counters.operate(worker, faultFree);
            if (time.chance(OVERLAPS)) {
                counters.operate(worker, faultFree);
            }
        } else if (time.chance(SEQUENCES)) {
            sequence.operate(worker);
            sequence.operate(worker);
        } else if (cluster.has(Feature.REDELIVERY)) {
            jobs.operate(worker);
        }
    }

    @Override
    public void awaitEnd() {
        if (jobs.isUsed()) {
            jobs.awaitEnd();
        }
        new Jobs(this, neighbor).runWithoutFaults();
        counters.check();
        sequence.check();
    }

    static Bytes key(String name) {
        return key(DATABASE, name);
    }
}
