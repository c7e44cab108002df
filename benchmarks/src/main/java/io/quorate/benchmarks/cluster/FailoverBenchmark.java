package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Measures failover by repeatedly killing leaders under load. */
public final class FailoverBenchmark {
    private static final int WORKERS = 3;
    private static final Load WRITES = Load.parse("put:64");

    /** Coprime with the number of partitions, so that every partition is visited. */
    private static final int STEP = 11;

    private FailoverBenchmark() {}

    /**
     * Starts a cluster and kills the leaders of {@code kills} partitions, one after another.
     *
     * @param onOutage receives each measurement
     * @throws LostWriteException if an acknowledged write is missing afterwards
     */
    public static List<Outage> kill(Workspace workspace, int kills, Consumer<Outage> onOutage) {
        List<Outage> outages = new ArrayList<>();
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, "--processes")) {
            cluster.generator().fill();
            LeaderKiller killer = new LeaderKiller(cluster);
            try (SteadyLoad load = new SteadyLoad(cluster, WRITES)) {
                for (int i = 0; i < kills; i++) {
                    Outage outage = killer.killLeader(i * STEP);
                    load.rebalance();
                    onOutage.accept(outage);
                    outages.add(outage);
                }
            }
            cluster.generator().verify("Quorate");
        }
        return outages;
    }
}
