package io.quorate.simulation;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.controller.state.StateChanges;
import io.quorate.core.log.Entry;
import io.quorate.core.message.Message;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.worker.WorkerCore;
import io.quorate.simulation.check.DirectiveCheck;
import io.quorate.simulation.check.DurabilityCheck;
import io.quorate.simulation.check.PromiseCheck;
import io.quorate.simulation.check.RedundancyCheck;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.client.Clients;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.cluster.Observer;
import io.quorate.simulation.cluster.ReplicaInspector;
import io.quorate.simulation.cluster.RunProfile;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.fault.FaultInjector;
import io.quorate.simulation.fault.FaultPlan;
import io.quorate.simulation.fault.GrowthScenario;
import io.quorate.simulation.fault.Operator;
import io.quorate.simulation.fault.SettingsCheck;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Timeline;
import io.quorate.simulation.machine.Violation;
import java.util.List;
import java.util.Optional;

/**
 * One run: connects a cluster to its clients, fault injector and invariant checks.
 *
 * <p>Faults are injected first, and safety is checked after every event loop iteration and metadata commit. Then all
 * faults are repaired and liveness is checked: calls succeed, also during a {@link LastingFault}, a settings change and a drain complete, and replicas
 * converge. Finally the client history is checked for linearizability.
 */
final class Simulation implements Observer {
    private static final int EQUALITY_POLLS = 40;
    private static final long REPLACEMENT_CALLS_NANOS = 8_000 * Now.NANOS_PER_MILLI;

    private static final long EQUALITY_PAUSE_NANOS = 250 * Now.NANOS_PER_MILLI;

    private final long seed;
    final SimulatedCluster cluster;
    private final Timeline time;
    final ReplicaChecks invariants;
    private final DurabilityCheck durability;
    private final RedundancyCheck redundancy;
    private final PromiseCheck promises;
    private final DirectiveCheck directives;
    final Clients clients;
    private final Optional<GrowthScenario> growth;
    private final FaultInjector faults;

    Simulation(
            long seed,
            SimulatedCluster.Topology topology,
            List<Feature> features,
            FaultPlan plan,
            Optional<InjectedBug> bug) {
        this.seed = seed;
        this.cluster =
                new SimulatedCluster(seed, topology, plan.drift(), bug, time -> RunProfile.random(time, features));
        cluster.monitorHealth();
        this.time = cluster.time;
        this.invariants = new ReplicaChecks(cluster);
        this.durability = new DurabilityCheck(cluster);
        this.promises = new PromiseCheck(cluster);
        this.directives = new DirectiveCheck(cluster);
        this.redundancy = new RedundancyCheck(cluster, invariants);
        this.clients = new Clients(cluster, invariants, durability);
        this.growth = cluster.nodes.map(nodes -> new GrowthScenario(cluster, nodes));
        this.faults = new FaultInjector(cluster, durability, plan);
        cluster.start(this);
    }

    @Override
    public void onMessage(SimulatedWorker worker, Message message) {
        directives.received(worker.id, message);
        clients.transactions.received(worker, message);
        clients.restorePoints.received(message);
    }

    @Override
    public void onEffect(SimulatedWorker worker, Effect effect) {
        promises.check(worker.member(), effect);
        clients.transactions.steps.check(worker, effect);
        if (effect instanceof Effect.ReportCommitPosition report) {
            clients.restorePoints.add(report);
        }
    }

    @Override
    public void onEntryWritten(int partition, Entry entry) {
        invariants.written(partition, entry);
    }

    @Override
    public void onIterationEnd(SimulatedWorker worker, WorkerCore core) {
        invariants.check(worker, core);
        if (!worker.id.equals(worker.member().process().id())
                && ReplicaInspector.all(core).stream().anyMatch(ReplicaInspector::established)) {
            cluster.coverage.used(Feature.LOOPS);
        }
        faults.afterIteration(worker, core);
    }

    @Override
    public void onStaleDiskRegistered(SimulatedWorker worker) {
        throw new Violation(Invariant.OLD_COPY_NEVER_VOTES, worker.id + " was registered with a stale disk");
    }

    @Override
    public void onMetadataCommitted(StateChanges changes) {
        changes.partitions().stream().forEach(directives::metadataCommitted);
        changes.partitions().stream().forEach(durability::check);
        changes.partitions().stream().forEach(redundancy::check);

        faults.afterMetadataCommit();
        onNodesChanged();
    }

    @Override
    public void onNodesChanged() {
        growth.ifPresent(GrowthScenario::observe);
    }

    void run(long faultyNanos, long recoveryNanos) {
        if (growth.isPresent() && FaultPlan.isFaultFreeGrowth(seed)) {
            growWithoutFaults(growth.get(), faultyNanos);
        } else {
            growth.ifPresent(scenario -> scenario.start(true));
            scheduleClientCalls(faultyNanos, false);
        }
        faults.start();
        time.runUntil(faultyNanos);
        growth.ifPresent(GrowthScenario::stop);
        faults.stop();
        growth.ifPresent(scenario -> scenario.finish(
                () -> scheduleClientCalls(time.nanos() + REPLACEMENT_CALLS_NANOS, cluster.isFaultFree())));
        long repairedNanos = time.nanos();
        time.runUntil(repairedNanos + recoveryNanos / 2);
        cluster.faultFreeUntil(repairedNanos + recoveryNanos);
        scheduleClientCalls(repairedNanos + recoveryNanos * 3 / 4, true);
        time.runUntil(repairedNanos + recoveryNanos);
        if (growth.isEmpty()) {
            checkOperations();
        }
        awaitEqualReplicas();
        invariants.checkNoGarbage();
        clients.awaitEnd();
        durability.checkAll();
        clients.check();
    }

    private void growWithoutFaults(GrowthScenario scenario, long untilNanos) {
        scenario.start(false);
        cluster.coverage.record(Coverage.GrowthEvent.GREW_WITHOUT_FAULTS);
        time.after(GrowthScenario.SERVING_MICROS * 1_000, () -> {
            cluster.faultFreeUntil(Long.MAX_VALUE);
            scheduleClientCalls(untilNanos, true);
        });
    }

    private void checkOperations() {
        SettingsCheck settings = new SettingsCheck(cluster, seed);
        settings.tolerateOneFault();
        settings.await();
        clients.relaxed.checkOnePowerFailure();
        settings.await();
        new LastingFault(cluster, clients).check();
        settings.change();
        settings.await();
        Operator operator = new Operator(cluster);
        operator.checkDrainCompletes();
        operator.checkGroupKeepsItsMajority();
    }

    private void scheduleClientCalls(long untilNanos, boolean faultFree) {
        time.within(1_000, cluster.profile.maxCallPauseMicros(), () -> {
            if (time.nanos() < untilNanos) {
                clients.operate(faultFree);
                scheduleClientCalls(untilNanos, faultFree);
            }
        });
    }

    /** Polls until the replicas are equal, because the balancer may be moving one at any given moment. */
    void awaitEqualReplicas() {
        if (!time.await(
                EQUALITY_POLLS - 1, EQUALITY_PAUSE_NANOS, () -> difference().isEmpty())) {
            throw new Violation(Invariant.REPLICAS_BECOME_EQUAL, difference().orElseThrow());
        }
    }

    private Optional<String> difference() {
        ClusterMap map = cluster.controllers
                .active()
                .flatMap(SimulatedController::core)
                .orElseThrow()
                .map();
        for (int partition = 0; partition < cluster.topology.partitions(); partition++) {
            PartitionRoute route = map.route(partition).orElseThrow();
            List<LogPosition> applied = route.configuration().members().stream()
                    .map(member -> appliedBy(member, route.partition()))
                    .toList();
            if (applied.stream().distinct().count() != 1) {
                return Optional.of("partition %d: replicas differ after the recovery period: %s %s"
                        .formatted(partition, route, applied));
            }
        }
        return Optional.empty();
    }

    private LogPosition appliedBy(Member member, int partition) {
        return cluster.worker(member.worker())
                .inspect(partition)
                .map(ReplicaInspector::applied)
                .orElse(LogPosition.START);
    }
}
