package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.report.Costs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Runs the workloads of {@code bench costs} on one {@code quorate up}, which the workspace stops. */
public final class CostsBenchmark implements AutoCloseable {

    private static final int WORKERS = 4;

    private final Workspace workspace;
    private final QuorateStore cluster;
    private final LoadGenerator generator;
    private final CostMeter meter;

    /**
     * Starts and fills the cluster.
     *
     * @param launcher that of another build, or empty for this one
     * @param spread whether the connections go to all workers instead of the first
     */
    public CostsBenchmark(Workspace workspace, Optional<Path> launcher, boolean spread) throws IOException {
        this.workspace = workspace;
        this.cluster = new QuorateStore(
                workspace, WORKERS, launcher.orElseGet(QuorateStore::script), CostMeter.javaOptions(workspace));
        this.generator = cluster.viaFirstWorkers(spread ? WORKERS : 1);
        this.meter = new CostMeter(workspace, cluster.processes().getFirst().pid());
        generator.fill(PeersWorkload.SET_64X16.load());
    }

    public String description() {
        return "Collector: %s. JVM options: `%s`".formatted(meter.collector(), cluster.jvmOptions());
    }

    public Costs measure(PeersWorkload workload, Timing timing) {
        LoadGenerator clients =
                workload == PeersWorkload.SET_100KB ? PeersBenchmark.withLargeValues(workspace, generator) : generator;
        LoadResult result = workload == PeersWorkload.BULLMQ
                ? BullMq.measure(workspace, cluster, timing, meter)
                : clients.run(workload.load(), timing, meter);
        if (result.operations() == 0 || result.missing() > 0) {
            throw new IllegalStateException("The workload failed: " + result.text());
        }
        return meter.costs(workload, result);
    }

    @Override
    public void close() throws IOException {
        meter.close();
    }
}
