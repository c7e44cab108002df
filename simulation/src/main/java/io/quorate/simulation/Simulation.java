package io.quorate.simulation;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.controller.state.Changes;
import io.quorate.core.log.Entry;
import io.quorate.core.message.ClientAnswer;
import io.quorate.core.replica.Inspection;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.check.Durability;
import io.quorate.simulation.check.Redundancy;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.client.Clients;
import io.quorate.simulation.cluster.Conditions;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Observer;
import io.quorate.simulation.cluster.Plant;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.fault.CalmSettings;
import io.quorate.simulation.fault.FaultPlan;
import io.quorate.simulation.fault.Faults;
import io.quorate.simulation.fault.Operator;
import io.quorate.simulation.machine.Promise;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.machine.Violation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One run: a cluster, its clients, its faults and the checks, all decided by one seed. */
final class Simulation implements Observer {
    private static final int EQUALITY_LOOKS = 40;
    private static final long EQUALITY_PAUSE_NANOS = 250 * Now.NANOS_PER_MILLI;

    private final long seed;
    private final FaultPlan plan;
    private final SimulatedCluster cluster;
    private final Timeline time;
    private final ReplicaChecks invariants;
    private final Durability durability;
    private final Redundancy redundancy;
    private final Clients clients;
    private @Nullable Faults faults;

    Simulation(long seed, SimulatedCluster.Shape shape, FaultPlan plan, Optional<Plant> plant) {
        this.seed = seed;
        this.plan = plan;
        this.cluster = new SimulatedCluster(seed, shape, plan.drift(), plant, Conditions::drawn);
        this.time = cluster.time;
        this.invariants = new ReplicaChecks(cluster, shape.partitions());
        this.durability = new Durability(cluster);
        this.redundancy = new Redundancy(cluster, invariants);
        this.clients = new Clients(cluster, invariants, durability, shape.partitions());
        cluster.start(this);
    }

    Timeline time() {
        return time;
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    ReplicaChecks invariants() {
        return invariants;
    }

    Coverage coverage() {
        return cluster.coverage();
    }

    Clients clients() {
        return clients;
    }

    @Override
    public void answered(long ticket, ClientAnswer answer) {
        clients.answered(ticket, answer);
    }

    @Override
    public void entryWritten(int partition, Entry entry) {
        invariants.written(partition, entry);
    }

    @Override
    public void turnEnded(SimulatedWorker worker, WorkerCore core) {
        invariants.check(worker, core);
        if (faults != null) {
            faults.afterTurn(worker, core);
        }
    }

    @Override
    public void oldCopyRegistered(SimulatedWorker worker) {
        throw new Violation(Promise.OLD_COPY_NEVER_VOTES, worker.id + " is registered on an old copy of its disk");
    }

    @Override
    public void decided(Changes changes) {
        changes.partitions().stream().forEach(durability::check);
        changes.partitions().stream().forEach(redundancy::check);
        if (faults != null) {
            faults.afterDecision();
        }
    }

    /** Runs under faults, then without, and checks what must hold at the end. */
    void run(long faultyNanos, long calmNanos) {
        operateRegularly(faultyNanos, false);
        Faults made = new Faults(cluster, durability, plan);
        faults = made;
        made.begin();
        time.runUntil(faultyNanos);
        made.end();
        time.runUntil(faultyNanos + calmNanos / 2);
        operateRegularly(faultyNanos + calmNanos * 3 / 4, true);
        time.runUntil(faultyNanos + calmNanos);
        CalmSettings settings = new CalmSettings(cluster, seed);
        settings.change();
        settings.await();
        new Operator(cluster).drainInCalm();
        awaitEqualReplicas();
        clients.awaitWatches();
        durability.checkAll();
        clients.check();
    }

    private void operateRegularly(long untilNanos, boolean calm) {
        time.within(1_000, cluster.conditions().longestCallPauseMicros(), () -> {
            if (time.nanos() < untilNanos) {
                clients.operate(calm);
                operateRegularly(untilNanos, calm);
            }
        });
    }

    /** The balancer may be moving something at any moment: within a while there is one at which all is equal. */
    void awaitEqualReplicas() {
        Optional<String> difference = difference();
        for (int look = 1; look < EQUALITY_LOOKS && difference.isPresent(); look++) {
            time.runUntil(time.nanos() + EQUALITY_PAUSE_NANOS);
            difference = difference();
        }
        difference.ifPresent(words -> {
            throw new Violation(Promise.REPLICAS_BECOME_EQUAL, words);
        });
    }

    private Optional<String> difference() {
        ClusterMap map = cluster.controllers()
                .active()
                .flatMap(SimulatedController::core)
                .orElseThrow()
                .map();
        for (int partition = 0; partition < cluster.shape().partitions(); partition++) {
            PartitionRoute route = map.route(partition).orElseThrow();
            List<LogPosition> applied = route.configuration().members().stream()
                    .map(member -> appliedBy(member, route.partition()))
                    .toList();
            if (applied.stream().distinct().count() != 1) {
                return Optional.of(
                        "partition %d: replicas differ after a calm time: %s %s".formatted(partition, route, applied));
            }
        }
        return Optional.empty();
    }

    private LogPosition appliedBy(Member member, int partition) {
        return cluster.worker(member.worker())
                .inspect(partition)
                .map(Inspection::applied)
                .orElse(LogPosition.START);
    }
}
