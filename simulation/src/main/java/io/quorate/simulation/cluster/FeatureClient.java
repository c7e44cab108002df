package io.quorate.simulation.cluster;

import io.quorate.simulation.machine.Timeline;
import java.util.stream.Stream;

/** The clients of one or more {@link Feature features}, with the checks of their responses. */
public abstract class FeatureClient {
    public final SimulatedCluster cluster;
    public final Timeline time;

    /**
     * The share of a run's operations that these clients ask for; 0 if their features are off. If many features are on, all
     * clients get proportionally less.
     */
    public final double share;

    /** @param features any one of them switches these clients on */
    protected FeatureClient(SimulatedCluster cluster, double share, Feature... features) {
        this.cluster = cluster;
        this.time = cluster.time;
        this.share = Stream.of(features).anyMatch(cluster::has) ? share : 0;
    }

    /** Sends some requests to the worker. If {@code faultFree}, they must succeed. */
    public abstract void operate(SimulatedWorker worker, boolean faultFree);

    /** Lets time pass, without faults, until the work of these clients is done. It is called in every run. */
    public void awaitEnd() {}

    /** Checks the whole run, after all clients have ended. It is called in every run. */
    public void check() {}
}
