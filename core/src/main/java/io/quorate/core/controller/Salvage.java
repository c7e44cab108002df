package io.quorate.core.controller;

import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.controller.liveness.StaleDisks;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord.Salvaged;
import io.quorate.core.controller.state.MetadataRecord.StaleDisksAccepted;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.port.SalvagePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Unsafe recovery after the permanent loss of too many replicas of a partition, or of a majority of the controllers.
 * Reports which writes may be lost and, once an operator confirms, restarts from the surviving replicas.
 */
final class Salvage {
    /** Added to terms and versions so that they exceed any that only the lost nodes have seen. */
    private static final long VERSION_GAP = 1_000_000;

    private final ClusterState state;
    private final Workers workers;
    private final PartitionReconciler partitions;
    private final StaleDisks staleDisks;
    private final long reportDeadlineNanos;
    final PendingChange request = new PendingChange();

    /** When the state was last found to be missing committed changes, by a recovery or by {@link #rollbackDetected}. */
    private OptionalLong recoveredMillis;

    /** The stale disks that the pending request accepts. */
    private StaleDisksAccepted accepted = new StaleDisksAccepted(0, List.of());

    /** @param recoveredMillis when this controller was recovered as a single-member group, if ever */
    Salvage(
            ClusterState state,
            Workers workers,
            PartitionReconciler partitions,
            StaleDisks staleDisks,
            OptionalLong recoveredMillis,
            long heartbeatTimeoutMillis,
            Now now) {
        this.state = state;
        this.workers = workers;
        this.partitions = partitions;
        this.staleDisks = staleDisks;
        this.recoveredMillis = recoveredMillis;
        this.reportDeadlineNanos = now.monotonicNanos() + heartbeatTimeoutMillis * Now.NANOS_PER_MILLI;
    }

    /** Whether the state may be missing committed changes, in which case the controller only collects reports. */
    boolean isRequired() {
        return recoveredMillis.isPresent()
                && state.salvages().stream()
                        .noneMatch(salvage -> salvage.kind() == SalvageRecord.Kind.CONTROLLERS
                                && salvage.atMillis() == recoveredMillis.getAsLong());
    }

    /** Suspends the controller until a salvage, because a worker has seen a change that the state is missing. */
    void rollbackDetected(String worker, Now now, Consumer<ControllerEffect> effects) {
        if (!isRequired()) {
            recoveredMillis = OptionalLong.of(now.wallMillis());
            effects.accept(new ControllerEffect.Log(
                    ControllerEffect.Log.Severity.WARNING,
                    "Worker " + worker + " has newer metadata than this controller, which will make no further changes."
                            + " Unless another controller has just become active, this data directory is stale:"
                            + " put the original back, or run 'quorate salvage'."));
        }
    }

    SalvagePlan plan(Now now) {
        List<SurvivingReplicas> affected = affected(now);
        List<String> onStaleDisks =
                staleDisks.held(now).stream().map(Heartbeat::worker).toList();
        Stream<String> unreachable = state.workers().keySet().stream()
                .flatMap(id -> workers.memberOf(id).stream())
                .filter(member -> !workers.alive(member))
                .map(Member::worker);
        return new SalvagePlan(
                isRequired() ? SalvageRecord.Kind.CONTROLLERS : SalvageRecord.Kind.REPLICAS,
                problem(affected, now),
                Stream.concat(unreachable, affected.stream().flatMap(SurvivingReplicas::missingWorkers))
                        .filter(id -> !onStaleDisks.contains(id))
                        .distinct()
                        .sorted()
                        .toList(),
                affected.stream()
                        .filter(each -> !each.lossless)
                        .map(SurvivingReplicas::loss)
                        .toList(),
                Stream.concat(
                                onStaleDisks.stream().map(Salvage::staleDiskWarning),
                                isRequired() ? warnings().stream() : Stream.empty())
                        .toList());
    }

    private static String staleDiskWarning(String worker) {
        return worker + " is running on a stale disk and keeps that data. Never put its original disk back"
                + " afterwards.";
    }

    /**
     * Returns the partitions to restart. A stale disk must not vote in a normal election, so all its partitions
     * restart.
     */
    private List<SurvivingReplicas> affected(Now now) {
        boolean required = isRequired();
        List<Heartbeat> stale = staleDisks.held(now);
        Map<Integer, Map<Member, PartitionReport>> onStaleDisks = new TreeMap<>();
        stale.forEach(heartbeat -> heartbeat
                .reports()
                .forEach(report -> onStaleDisks
                        .computeIfAbsent(report.partition(), _ -> new TreeMap<>())
                        .put(heartbeat.member(), report)));
        List<SurvivingReplicas> affected = new ArrayList<>();
        for (int number = 0; state.isPartition(number); number++) {
            SurvivingReplicas survivors = new SurvivingReplicas(
                    number,
                    state,
                    partitions.tracker(number),
                    workers,
                    required,
                    onStaleDisks.getOrDefault(number, Map.of()));
            boolean hasStaleDisk = state.partition(number)
                    .filter(partition -> stale.stream().map(Heartbeat::member).anyMatch(partition::needs))
                    .isPresent();
            if (required || hasStaleDisk || !survivors.lossless) {
                affected.add(survivors);
            }
        }
        return affected;
    }

    private Optional<String> problem(List<SurvivingReplicas> affected, Now now) {
        if (state.settings().isEmpty()) {
            return Optional.of("This controller has no cluster metadata.");
        }
        if (affected.isEmpty()) {
            return Optional.of("There is nothing to salvage: every partition can elect a leader.");
        }
        boolean awaitingReports =
                workers.all().stream().anyMatch(tracker -> !tracker.down() && !(tracker.up() && tracker.fullReport));
        if (awaitingReports || now.monotonicNanos() - reportDeadlineNanos < 0) {
            return Optional.of(
                    "Still waiting for workers to report, so the plan is not final. Try again in a few seconds.");
        }
        return tooFewWorkers(affected);
    }

    private Optional<String> tooFewWorkers(List<SurvivingReplicas> affected) {
        if (restarted(affected).size() == affected.size()) {
            return Optional.empty();
        }
        int left = workers.healthyProcesses();
        String lower = left == 0 || left >= writeQuorum()
                ? ""
                : ", or lower the quorum with 'quorate config set write-quorum " + left + "'";
        String cancel = liveWorkers()
                .map(tracker -> tracker.id)
                .filter(id -> state.drained().contains(id))
                .findFirst()
                .map(id -> ", or cancel a drain with 'quorate drain " + id + " --cancel'")
                .orElse("");
        return Optional.of("Too few workers are left for a write quorum of " + writeQuorum() + ". Start "
                + Math.max(1, writeQuorum() - left) + " more with a new ID" + cancel + lower
                + "; then run 'quorate salvage' again.");
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        state.settings()
                .ifPresent(settings -> warnings.add(
                        "Recent changes to settings, drains and users may be lost. The cluster continues" + " with "
                                + settings.replicas() + " replicas and a write quorum of " + writeQuorum() + "."));
        if (state.redisConfig().hasRelaxed()) {
            warnings.add("It continues with these relaxed databases: "
                    + state.redisConfig().relaxedRanges() + ".");
        }
        if (accessVersion() > state.access().version()) {
            warnings.add("Workers have newer users, roles or tokens than this controller. Its older rules"
                    + " replace them, with security "
                    + state.access().security().name().toLowerCase(Locale.ROOT) + ". Repeat any recent revocations.");
        }
        return warnings;
    }

    /** Starts the salvage, provided that {@code gone} lists exactly the lost workers of the current plan. */
    void confirm(long requestId, List<String> gone, Now now, Consumer<ControllerEffect> effects) {
        SalvagePlan plan = plan(now);
        Optional<String> problem = plan.problem()
                .or(() -> gone.stream().distinct().sorted().toList().equals(plan.gone())
                        ? Optional.empty()
                        : Optional.of("The lost workers are " + plan.gone() + ", not " + gone
                                + ". Review the salvage plan again."));
        SalvageRecord salvage = new SalvageRecord(
                plan.kind(),
                isRequired() ? recoveredMillis.orElseThrow() : now.wallMillis(),
                plan.gone(),
                plan.losses().stream().map(SalvagePlan.Loss::partition).toList());
        Salvaged salvaged = new Salvaged(
                state.mapVersion(),
                salvage,
                Stream.concat(
                                liveWorkers().flatMap(tracker -> workers.memberOf(tracker.id).stream()),
                                staleDisks.held(now).stream().map(Heartbeat::member))
                        .toList(),
                restarted(affected(now)),
                liveWorkers().mapToLong(tracker -> tracker.mapVersion).reduce(state.mapVersion(), Math::max)
                        + VERSION_GAP,
                accessVersion() + (isRequired() ? VERSION_GAP : 0));
        if (request.record().isEmpty()) {
            accepted = new StaleDisksAccepted(
                    state.mapVersion(),
                    staleDisks.held(now).stream().map(RegisteredWorker::of).toList());
        }
        request.add(requestId, salvaged, problem, () -> state.salvages().contains(salvage), effects);
    }

    /** Adds a confirmed salvage to the batch. */
    void propose(MetadataBatch batch) {
        if (!accepted.workers().isEmpty()) {
            batch.add(accepted);
        }
        request.propose(batch);
    }

    private List<PartitionState> restarted(List<SurvivingReplicas> affected) {
        return affected.stream()
                .flatMap(each -> each.salvagedState(VERSION_GAP, writeQuorum(), partitions.replacement).stream())
                .toList();
    }

    private long accessVersion() {
        return liveWorkers()
                .mapToLong(tracker -> tracker.accessVersion)
                .filter(version -> version != AccessRules.UNKNOWN.version())
                .reduce(state.access().version(), Math::max);
    }

    private Stream<WorkerTracker> liveWorkers() {
        return workers.all().stream().filter(WorkerTracker::up);
    }

    private int writeQuorum() {
        return state.settings().orElseThrow().effectiveWriteQuorum();
    }
}
