package io.quorate.core.controller;

import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import io.quorate.core.key.Database;
import io.quorate.core.message.HealthReport;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.core.port.ControllerService.WorkerView.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds the worker status report for operators. */
final class WorkerViews {
    private static final double MAX_PHI = 1_000;

    private final ClusterState state;
    private final ActiveController active;
    private final Map<String, List<HealthReport.PartitionLoad>> busy;

    WorkerViews(ClusterState state, ActiveController active) {
        this.state = state;
        this.active = active;
        this.busy = active.balancer.busy.byLeader(state);
    }

    List<WorkerView> all(Now now) {
        SortedMap<String, Integer> leads = new TreeMap<>();
        SortedMap<String, Integer> holds = new TreeMap<>();
        for (PartitionState partition : state.partitions().values()) {
            partition.leader().ifPresent(leader -> leads.merge(leader.worker(), 1, Integer::sum));
            for (Member member : partition.configuration().members()) {
                if (active.workers.hasCurrentDisk(member)) {
                    holds.merge(member.worker(), 1, Integer::sum);
                }
            }
        }
        return state.workers().values().stream()
                .sorted(Comparator.comparing(
                        RegisteredWorker::loop,
                        Comparator.comparing(LoopId::process).thenComparingInt(LoopId::number)))
                .map(worker -> view(worker, leads, holds, now))
                .toList();
    }

    private WorkerView view(
            RegisteredWorker worker, SortedMap<String, Integer> leads, SortedMap<String, Integer> holds, Now now) {
        WorkerTracker tracker = active.workers.tracker(worker.id(), now);
        return new WorkerView(
                worker.id(),
                worker.address().withRedis(state.redisOf(worker.id())),
                worker.disk(),
                worker.incarnation(),
                worker.zone(),
                status(tracker, state.drained().contains(worker.id())),
                Math.max(0, now.millisSince(tracker.lastHeartbeatNanos)),
                Math.min(MAX_PHI, tracker.detector.phi(now.monotonicNanos())),
                tracker.lastingSkewMillis(),
                leads.getOrDefault(worker.id(), 0),
                holds.getOrDefault(worker.id(), 0),
                tracker.software,
                tracker.diskLow,
                active.workers
                        .degraded()
                        .cause(worker.id(), now)
                        .filter(_ -> !tracker.down())
                        .map(cause -> cause + leaders(worker, leads.getOrDefault(worker.id(), 0))),
                active.workers.degraded().isForDisk(worker.id()),
                busy.getOrDefault(worker.id(), List.of()).stream()
                        .map(this::shown)
                        .toList(),
                active.votes.hasVote(worker.id()));
    }

    private String leaders(RegisteredWorker worker, int led) {
        if (led > 0) {
            return "; it still leads " + (led == 1 ? "a partition" : led + " partitions");
        }
        int moved = active.partitions.index.preferredLeaders(worker.id());
        return moved == 0 ? "" : moved == 1 ? "; its leader has moved" : "; its " + moved + " leaders have moved";
    }

    private static Status status(WorkerTracker tracker, boolean drained) {
        return switch (tracker.condition) {
            case UP -> tracker.draining || drained ? Status.DRAINING : Status.UP;
            case UNKNOWN, SUSPECTED -> Status.SUSPECTED;
            case DOWN -> Status.DOWN;
        };
    }

    private HealthReport.PartitionLoad shown(HealthReport.PartitionLoad load) {
        return new HealthReport.PartitionLoad(
                load.partition(),
                load.commands(),
                load.databases().stream()
                        .map(Database::new)
                        .map(state.redisConfig().numbering()::number)
                        .sorted()
                        .toList());
    }
}
