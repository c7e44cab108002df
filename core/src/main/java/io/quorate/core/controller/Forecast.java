package io.quorate.core.controller;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.leadership.PartitionWatch;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.placement.PartitionIndex;
import io.quorate.core.controller.placement.Replacement;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.DecisionBatch;
import io.quorate.core.controller.state.MetadataCommand;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.controller.state.MetadataRecord.WorkersDrained;
import io.quorate.core.controller.state.Move;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.port.ChangePlan;
import io.quorate.core.port.ChangePlan.Question;
import io.quorate.core.port.ControllerService.SettingChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says what a change would lead to, by making it in a copy of the state and asking the rules that would carry it out. */
final class Forecast {
    private final ClusterState supposed = new ClusterState();
    private final PartitionIndex index = new PartitionIndex();
    private final Question question;
    private final Partitions partitions;
    private final Drains drains;
    private final Workers workers;
    private final Replacement replacement;

    Forecast(ClusterState state, ActiveController active, Question question, Now now) {
        supposed.become(state);
        index.rebuild(supposed);
        this.question = question;
        this.partitions = active.partitions();
        this.drains = active.drains();
        this.workers = active.workers()
                .supposing(
                        supposed,
                        worker -> question instanceof Question.LoseZone(String lost) && Zones.isIn(worker.zone(), lost),
                        now);
        this.replacement = new Replacement(supposed, workers, index, ControllerRules.STANDARD);
    }

    ChangePlan plan() {
        Optional<String> problem = suppose();
        return new ChangePlan(
                problem,
                problem.isPresent()
                        ? List.of()
                        : supposed.partitions().values().stream()
                                .flatMap(partition -> step(partition).stream())
                                .toList());
    }

    /** Makes the change, or says what speaks against it. */
    private Optional<String> suppose() {
        return switch (question) {
            case Question.Drain(List<String> ids) -> {
                WorkersDrained drained = new WorkersDrained(ids, true);
                yield drains.problem(drained).or(() -> apply(drained));
            }
            case Question.Configure(SettingChange change) -> {
                SettingRequests requests = new SettingRequests(supposed);
                yield requests.problem(change).or(() -> apply(requests.record(change)));
            }
            case Question.LoseZone(String zone) ->
                supposed.workers().values().stream().anyMatch(worker -> Zones.isIn(worker.zone(), zone))
                        ? Optional.empty()
                        : Optional.of("no worker is in zone " + zone);
        };
    }

    private Optional<String> apply(MetadataRecord record) {
        supposed.apply(new MetadataCommand(0, List.of(record)), 0);
        return Optional.empty();
    }

    private Optional<ChangePlan.Step> step(PartitionState partition) {
        PartitionWatch watch = partitions.watch(partition.partition());
        boolean whole = new Remains(partition.partition(), supposed, watch, workers, false, Map.of()).isWhole();
        Configuration present = partition.inForce();
        Configuration goal = whole ? goal(partition) : present;
        List<Member> receivers = without(goal, present);
        int lacking = Math.max(
                0,
                supposed.settings().orElseThrow().replicas()
                        - (int) goal.members().stream()
                                .filter(member -> !workers.lost(member) && !workers.drained(member))
                                .count());
        ChangePlan.Writes writes = whole ? writes(present, goal) : ChangePlan.Writes.WAIT_FOR_RETURN;
        if (goal.equals(present) && lacking == 0 && writes == ChangePlan.Writes.GO_ON) {
            return Optional.empty();
        }
        return Optional.of(new ChangePlan.Step(
                partition.partition(),
                without(present, goal).stream().map(Member::worker).toList(),
                receivers.stream().map(Member::worker).toList(),
                receivers.stream()
                        .mapToLong(receiver -> bytesLeft(partition, watch, receiver))
                        .sum(),
                writes,
                lacking));
    }

    /** The configuration after the move under way and the next one. It counts as load for the partitions that follow. */
    private Configuration goal(PartitionState partition) {
        Configuration next = partition.move().map(Move::target).orElse(partition.configuration());
        Configuration goal =
                replacement.desired(with(partition, next), new DecisionBatch()).orElse(next);
        index.update(with(partition, goal));
        return goal;
    }

    /** The partition with that configuration, after a leader that is to go has gone. */
    private PartitionState with(PartitionState partition, Configuration configuration) {
        return new PartitionState(
                partition.partition(),
                partition.term(),
                configuration,
                partition.elected().filter(elected -> workers.good(elected.leader())),
                partition.term(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    private ChangePlan.Writes writes(Configuration present, Configuration goal) {
        if (workers.canWork(present)) {
            return ChangePlan.Writes.GO_ON;
        }
        return workers.canWork(goal) ? ChangePlan.Writes.WAIT_FOR_COPY : ChangePlan.Writes.WAIT_FOR_WORKERS;
    }

    private static long bytesLeft(PartitionState partition, PartitionWatch watch, Member receiver) {
        long size = watch.reports.values().stream()
                .mapToLong(PartitionReport::sizeBytes)
                .reduce(0, Math::max);
        int percent = watch.leaderReport(partition).stream()
                .flatMap(report -> report.peers().stream())
                .filter(peer -> peer.member().equals(receiver))
                .mapToInt(peer -> peer.close() ? 100 : peer.snapshotPercent())
                .reduce(0, Math::max);
        return partition.configuration().contains(receiver) ? 0 : size * (100 - percent) / 100;
    }

    private static List<Member> without(Configuration all, Configuration some) {
        return all.members().stream().filter(member -> !some.contains(member)).toList();
    }
}
