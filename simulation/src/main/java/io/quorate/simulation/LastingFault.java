package io.quorate.simulation;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Masters;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.controller.liveness.Link;
import io.quorate.simulation.client.Clients;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedController;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.fault.LinkFaults;
import io.quorate.simulation.machine.Event;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Gives a healthy cluster one slow disk or broken link, and checks that service recovers while the fault lasts. */
final class LastingFault {
    private static final long SLOW_SYNC_NANOS = 400 * Now.NANOS_PER_MILLI;

    /** In each round, all fit workers must complete their writes in this time, which is less than a slow sync. */
    private static final long ROUND_NANOS = 390 * Now.NANOS_PER_MILLI;

    private static final long RECOVERY_NANOS = 10_000 * Now.NANOS_PER_MILLI;

    /** After that, this many rounds must succeed. A few may fail, because the balancer still moves leaders. */
    private static final int GOOD_ROUNDS = 10;

    private static final int MAX_BAD_ROUNDS = 3;

    /** How long the controller takes to find that its connection is dead. */
    private static final long KEEPALIVE_NANOS = 7_000 * Now.NANOS_PER_MILLI;

    private enum Kind {
        SLOW_DISK,
        STALLED_DISK,
        WORKER_LINK,
        CONTROLLER_LINK
    }

    private final SimulatedCluster cluster;
    private final Clients clients;
    private final RandomGenerator random;

    /** Where each worker has last sent Sentinel and cluster clients. */
    private final Map<String, List<ProcessId>> masters = new TreeMap<>();

    LastingFault(SimulatedCluster cluster, Clients clients) {
        this.cluster = cluster;
        this.clients = clients;
        this.random = cluster.time.random;
    }

    void check() {
        List<SimulatedWorker> fitBefore = fit();
        SimulatedWorker worker = target();
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        inject(kind, worker);
        cluster.time.publish(new Event.FaultInjected(-1, "lasting " + kind, Optional.of(worker.id)));
        long deadlineNanos = cluster.time.nanos() + RECOVERY_NANOS;
        while (cluster.time.nanos() < deadlineNanos) {
            chooseMasters();
            clients.allWriteWithin(fit(), 2 * ROUND_NANOS);
        }
        for (int good = 0, bad = 0; good < GOOD_ROUNDS; ) {
            chooseMasters();
            List<SimulatedWorker> fit = fit();
            if (!mastersAreFit(fit)) {
                throw violation(kind, worker, "masters " + masters);
            }
            List<ProcessId> unfit = fitBefore.stream()
                    .filter(each -> !fit.contains(each))
                    .map(each -> each.member().process())
                    .distinct()
                    .toList();
            if (clients.allWriteWithin(fit, ROUND_NANOS) && unfit.size() <= 1) {
                good++;
            } else if (++bad > MAX_BAD_ROUNDS) {
                throw violation(kind, worker, "unfit " + unfit);
            }
        }
        worker.delaySyncs(0);
        cluster.network.healAll();
        new LinkFaults(cluster).notifyLinksUp();
        cluster.controllers.all().forEach(controller -> controller.link(worker.id, Link.CONNECTED));
        cluster.time.runFor(RECOVERY_NANOS / 2);
    }

    /** Prefers a leader, because a cluster with many workers would otherwise often not notice the fault. */
    private SimulatedWorker target() {
        List<SimulatedWorker> leaders = cluster.controllers.committedState().partitions().values().stream()
                .flatMap(partition -> partition.leader().stream())
                .map(leader -> cluster.worker(leader.worker()))
                .toList();
        return cluster.time.any(leaders.isEmpty() || random.nextInt(10) == 0 ? cluster.workers : leaders);
    }

    private Violation violation(Kind kind, SimulatedWorker worker, String finding) {
        List<String> leaders = cluster.controllers.committedState().partitions().values().stream()
                .map(each -> each.leader().map(Member::worker).orElse("none"))
                .toList();
        return new Violation(
                Invariant.SERVES_DURING_FAULT,
                "%s of %s, cut links %s, %s, leaders %s"
                        .formatted(kind, worker.id, cluster.network.cuts(), finding, leaders));
    }

    private void chooseMasters() {
        for (SimulatedWorker worker : cluster.workers) {
            ClusterMap map = worker.core().orElseThrow().map();
            SequencedSet<ProcessId> processes = new TreeSet<>();
            map.workers().keySet().forEach(id -> processes.add(LoopId.processOf(id)));
            masters.put(worker.id, Masters.choose(map, processes, masters.getOrDefault(worker.id, List.of())));
        }
    }

    /** Whether the fit workers send clients only to each other. */
    private boolean mastersAreFit(List<SimulatedWorker> fit) {
        List<ProcessId> processes =
                fit.stream().map(worker -> worker.member().process()).toList();
        return fit.stream()
                .map(worker -> masters.getOrDefault(worker.id, List.of()))
                .allMatch(named -> !named.isEmpty() && processes.containsAll(named));
    }

    private List<SimulatedWorker> fit() {
        return cluster.workers.stream()
                .filter(worker -> worker.health().isFit())
                .toList();
    }

    private void inject(Kind kind, SimulatedWorker worker) {
        switch (kind) {
            case SLOW_DISK -> worker.delaySyncs(SLOW_SYNC_NANOS);
            case STALLED_DISK -> worker.delaySyncs(Long.MAX_VALUE);
            case WORKER_LINK -> {
                List<SimulatedWorker> others = cluster.workers.stream()
                        .filter(other -> !LoopId.shareProcess(other.id, worker.id))
                        .toList();
                cut(worker.id, cluster.time.any(others).id);
            }
            case CONTROLLER_LINK -> {
                SimulatedController controller = cluster.controllers.active().orElseThrow();
                cut(worker.id, controller.id);
                cluster.time.after(KEEPALIVE_NANOS, () -> controller.link(worker.id, Link.TIMED_OUT));
            }
        }
    }

    /** Cuts either direction, or both. */
    private void cut(String one, String other) {
        int direction = random.nextInt(3);
        if (direction != 0) {
            cluster.network.cut(one, other);
        }
        if (direction != 1) {
            cluster.network.cut(other, one);
        }
    }
}
