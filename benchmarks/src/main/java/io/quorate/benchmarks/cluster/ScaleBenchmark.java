package io.quorate.benchmarks.cluster;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.Message;
import io.quorate.core.wire.MessageCodecV1;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.cluster.Observer;
import io.quorate.simulation.cluster.RunProfile;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Event;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the production cores of a cluster without clients in the simulation, and measures its reaction to changes of
 * membership. Times are simulated and assume empty partitions; only the controller's CPU time is real.
 */
public final class ScaleBenchmark implements Observer {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int ZONES = 3;
    private static final int REPLICAS = 3;
    private static final int WRITE_QUORUM = 2;
    private static final long FAILOVER_STEP_MILLIS = 5;
    private static final long STEP_MILLIS = 100;
    private static final long TIMEOUT_MILLIS = 600_000;

    /** Longer than the controller waits before it trusts a new worker or moves a new leader. */
    private static final long SETTLE_MILLIS = 15_000;

    /**
     * @param failoverSeconds until every live worker knows a live leader of each partition
     * @param seconds until all replicas are in place
     * @param bytes of messages other than heartbeats
     */
    public record Result(
            int workers,
            int partitions,
            String event,
            double failoverSeconds,
            double seconds,
            long bytes,
            double controllerSeconds) {

        public static final String HEADINGS =
                "| Workers | Partitions | Event | Failover (s) | Healed (s) | MB | Controller CPU (s) |\n"
                        + "|---|---|---|---|---|---|---|";

        public String row() {
            return String.format(
                    Locale.ROOT,
                    "| %,d | %,d | %s | %s | %.1f | %.2f | %.2f |",
                    workers,
                    partitions,
                    event,
                    failoverSeconds == 0 ? "" : String.format(Locale.ROOT, "%.2f", failoverSeconds),
                    seconds,
                    bytes / 1e6,
                    controllerSeconds);
        }
    }

    private final SimulatedCluster cluster;
    private long bytes;
    private long controllerNanos;

    /** The controller sends one map to many workers, and encoding it each time would dominate the run. */
    private @Nullable Message lastSent;

    private int lastSentBytes;

    /** @param workers the size after one is added */
    public ScaleBenchmark(int workers, int partitions) {
        var topology = new SimulatedCluster.Topology(workers - 1, 1, partitions, REPLICAS, WRITE_QUORUM);
        cluster = new SimulatedCluster(1, topology, false, Optional.empty(), _ -> RunProfile.STEADY);
        cluster.spreadOverZones(ZONES);
        cluster.time.listen(this::count);
    }

    public void run(Consumer<Result> results) {
        cluster.start(this);
        await(this::isHealed, STEP_MILLIS);
        pass(SETTLE_MILLIS);
        results.accept(measure("none, for 10 s", () -> pass(10_000), false, () -> true));
        int fairShare = cluster.topology.partitions() * REPLICAS / (cluster.workers.size() + 1);
        results.accept(
                measure("a worker is added", cluster::join, false, () -> replicasOfNewest() >= fairShare * 3 / 4));
        pass(SETTLE_MILLIS);
        results.accept(measure("a worker is killed", cluster.workers.getFirst()::crash, true, this::isHealed));
        pass(SETTLE_MILLIS);
        List<SimulatedWorker> zone = cluster.workers.stream()
                .filter(worker -> cluster.zone(worker.id).equals(cluster.zone("w2")))
                .toList();
        results.accept(
                measure("a zone loses power", () -> zone.forEach(SimulatedWorker::losePower), true, this::isHealed));
    }

    private Result measure(String event, Runnable cause, boolean failsOver, BooleanSupplier isDone) {
        bytes = 0;
        controllerNanos = 0;
        long start = cluster.time.nanos();
        cause.run();
        long failover = failsOver ? await(this::allKnowLiveLeaders, FAILOVER_STEP_MILLIS) - start : 0;
        long healed = await(isDone, STEP_MILLIS) - start;
        return new Result(
                cluster.topology.workers() + 1,
                cluster.topology.partitions(),
                event,
                failover / 1e9,
                healed / 1e9,
                bytes,
                controllerNanos / 1e9);
    }

    /** Returns the simulated time at which the condition holds. */
    private long await(BooleanSupplier condition, long stepMillis) {
        for (long millis = 0; !condition.getAsBoolean(); millis += stepMillis) {
            if (millis > TIMEOUT_MILLIS) {
                throw new IllegalStateException(
                        "The cluster has not settled after " + millis / 1_000 + " simulated seconds.");
            }
            pass(stepMillis);
        }
        return cluster.time.nanos();
    }

    private void pass(long millis) {
        cluster.time.runUntil(cluster.time.nanos() + millis * Now.NANOS_PER_MILLI);
    }

    private Collection<PartitionState> partitions() {
        return cluster.controllers.committedState().partitions().values();
    }

    private boolean isUp(Member member) {
        return cluster.worker(member.worker()).isUp();
    }

    private boolean isHealed() {
        return partitions().size() == cluster.topology.partitions()
                && partitions().stream()
                        .allMatch(partition -> partition.established()
                                && partition.configuration().members().stream()
                                                .filter(this::isUp)
                                                .count()
                                        == REPLICAS);
    }

    private long replicasOfNewest() {
        Member newest = cluster.workers.getLast().member();
        return partitions().stream()
                .filter(partition -> partition.configuration().contains(newest))
                .count();
    }

    /** Maps only get newer, so the oldest one decides. */
    private boolean allKnowLiveLeaders() {
        ClusterMap oldest = cluster.workers.stream()
                .flatMap(worker -> worker.core().stream())
                .map(WorkerCore::map)
                .min(Comparator.comparingLong(ClusterMap::version))
                .orElseThrow();
        return oldest.routes().values().stream().allMatch(this::hasLiveLeader);
    }

    private boolean hasLiveLeader(PartitionRoute route) {
        return route.leader().filter(this::isUp).isPresent() && route.establishedTerm() == route.term();
    }

    private void count(Event event) {
        if (event instanceof Event.Sent sent) {
            if (lastSent == null || !sent.message().equals(lastSent)) {
                lastSent = sent.message();
                lastSentBytes = MessageCodecV1.encode(sent.message()).length();
            }
            bytes += lastSentBytes;
        }
    }

    @Override
    public void runController(Runnable input) {
        long start = THREADS.getCurrentThreadCpuTime();
        input.run();
        controllerNanos += THREADS.getCurrentThreadCpuTime() - start;
    }
}
