package io.quorate.core.controller.liveness;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Location;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.liveness.WorkerTracker.Condition;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.ElectedLeader;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The active controller's failure detector for workers.
 *
 * <p>Missed heartbeats count only while the controller itself is running: after it becomes active or was paused, it
 * suspects no worker because of them until HEARTBEAT_TIMEOUT has passed. Refused connections are independent evidence
 * and count at any time.
 */
public final class Workers {
    /** The threshold for suspicion: one false positive in 10^8 heartbeats. */
    private static final double SUSPICION_PHI = 8;

    private static final int SMALL_CLUSTER_PEERS = 2;

    private final ControllerSettings settings;
    private final SortedMap<String, WorkerTracker> trackers = new TreeMap<>();
    private final ClusterState state;

    /** The workers that another may have reported, so that the check of any other takes constant time. */
    private final SortedSet<String> reportedUnreachable = new TreeSet<>();

    private DegradedWorkers degraded = new DegradedWorkers();
    private long graceStartNanos;

    public Workers(ControllerSettings settings, ClusterState state, Map<String, Link> links, Now now) {
        this.settings = settings;
        this.state = state;
        this.graceStartNanos = now.monotonicNanos();
        state.workers().keySet().forEach(id -> tracker(id, now).link = links.getOrDefault(id, Link.DISCONNECTED));
    }

    /** Returns a copy for a hypothetical state, with the selected workers down. */
    public Workers whatIf(ClusterState hypothetical, Predicate<RegisteredWorker> down, Now now) {
        Workers copy = new Workers(settings, hypothetical, Map.of(), now);
        copy.degraded = degraded;
        hypothetical.workers().forEach((id, worker) -> {
            WorkerTracker real = tracker(id, now);
            WorkerTracker tracker = copy.tracker(id, now);
            tracker.condition = down.test(worker) ? Condition.DOWN : real.condition;
            tracker.draining = real.draining;
            tracker.diskLow = real.diskLow;
            tracker.loops = real.loops;
            tracker.fullReport = real.fullReport;
            tracker.skewMillis = real.skewMillis;
        });
        return copy;
    }

    /** Excludes a pause of this controller from the workers' heartbeat timeouts. */
    public void controllerPaused(long pauseNanos, Now now) {
        graceStartNanos = now.monotonicNanos();
        for (WorkerTracker tracker : trackers.values()) {
            tracker.detector.reset(now.monotonicNanos());
            tracker.lastHeartbeatNanos += Math.min(pauseNanos, now.monotonicNanos() - tracker.lastHeartbeatNanos);
            tracker.unreachable.clear();
            tracker.stalled.clear();
        }
    }

    public WorkerTracker tracker(String id, Now now) {
        return trackers.computeIfAbsent(id, added -> new WorkerTracker(added, settings.heartbeatIntervalMillis(), now));
    }

    public Optional<WorkerTracker> find(String id) {
        return Optional.ofNullable(trackers.get(id));
    }

    public void forget(String id) {
        trackers.remove(id);
        clearUnreachable(id);
    }

    public Collection<WorkerTracker> all() {
        return trackers.values();
    }

    /** Re-evaluates every worker; returns those whose condition changed. */
    public SortedSet<String> check(Now now) {
        SortedSet<String> changed = new TreeSet<>();
        for (WorkerTracker tracker : trackers.values()) {
            boolean refused = refusesConnections(tracker, now);
            if (refused) {
                tracker.failoverLimiter.reset();
            }
            if (change(tracker, evaluate(tracker, refused, now), now)) {
                changed.add(tracker.id);
            }
        }
        return changed;
    }

    /** Compares the workers' health reports; returns the processes that have become degraded or have recovered. */
    public SortedSet<String> diagnose(Now now) {
        NavigableMap<String, Diagnosis.Observed> observed = new TreeMap<>();
        state.workers().forEach((id, worker) -> {
            if (settings.detectDegraded() && !tracker(id, now).down()) {
                observed.put(id, tracker(id, now).observed(worker.address().peer(), now));
            }
        });
        return degraded.update(observed, now);
    }

    public DegradedWorkers degraded() {
        return degraded;
    }

    /** Whether the member is healthy and not degraded. A degraded one leads only if no other can. */
    public boolean fit(Member member) {
        return healthy(member) && !degraded.contains(member.worker());
    }

    /** Re-evaluates a worker after its heartbeat; returns whether its condition changed. */
    public boolean heartbeatReceived(WorkerTracker tracker, Now now) {
        return change(tracker, refusesConnections(tracker, now) ? Condition.SUSPECTED : Condition.UP, now);
    }

    private static boolean change(WorkerTracker tracker, Condition next, Now now) {
        boolean changed = next != tracker.condition;
        if (changed && next == Condition.UP) {
            tracker.upSinceNanos = now.monotonicNanos();
        }
        tracker.condition = next;
        return changed;
    }

    /** Missed heartbeats and refused connections only worsen the condition; only a heartbeat improves it. */
    private Condition evaluate(WorkerTracker tracker, boolean refused, Now now) {
        if (tracker.down() || tracker.hasNoHeartbeatFor(settings.heartbeatTimeoutMillis(), now)) {
            return Condition.DOWN;
        }
        boolean graceOver = now.hasElapsed(graceStartNanos, settings.heartbeatTimeoutMillis());
        boolean overdue = tracker.up() && graceOver && tracker.detector.phi(now.monotonicNanos()) >= SUSPICION_PHI;
        return overdue || refused ? Condition.SUSPECTED : tracker.condition;
    }

    /** Why the worker is suspected or down. */
    public String evidence(WorkerTracker tracker, Now now) {
        return !tracker.down() && refusesConnections(tracker, now)
                ? "its port refuses connections"
                : tracker.describeLastHeartbeat(now);
    }

    /** Requires two observing processes, which may include this controller; one suffices in a small cluster. */
    private boolean refusesConnections(WorkerTracker tracker, Now now) {
        if (tracker.inStartupGracePeriod(now)) {
            return false;
        }
        long observers = tracker.link == Link.REFUSED ? 1 : 0;
        if (reportedUnreachable.contains(tracker.id)) {
            observers += othersUp(tracker, other -> other.unreachable.contains(tracker.id))
                    .limit(2)
                    .count();
        }
        return observers >= 2
                || (observers == 1
                        && tracker.link != Link.CONNECTED
                        && othersUp(tracker, _ -> true)
                                .skip(SMALL_CLUSTER_PEERS)
                                .findAny()
                                .isEmpty());
    }

    /** Returns the processes of the other workers that are up and meet the condition. */
    private Stream<ProcessId> othersUp(WorkerTracker tracker, Predicate<WorkerTracker> condition) {
        return trackers.values().stream()
                .filter(other -> other != tracker && other.up() && condition.test(other))
                .map(other -> other.loop.process())
                .distinct();
    }

    /** Records the workers that refuse this one's connections; returns whether they have changed. */
    public boolean reportUnreachable(WorkerTracker tracker, List<String> ids) {
        SortedSet<String> before = tracker.unreachable;
        tracker.unreachable = new TreeSet<>(ids);
        reportedUnreachable.addAll(
                ids.stream().filter(id -> find(id).isPresent()).toList());
        return !tracker.unreachable.equals(before);
    }

    /** Discards the reports about a worker's earlier incarnations. */
    public void clearUnreachable(String id) {
        if (reportedUnreachable.remove(id)) {
            trackers.values().forEach(other -> other.unreachable.remove(id));
        }
    }

    public boolean hasCurrentDisk(Member member) {
        return memberOf(member.worker()).filter(member::equals).isPresent();
    }

    /** Returns the worker with its current disk, unless a salvage abandoned that disk. */
    public Optional<Member> memberOf(String worker) {
        return state.worker(worker).map(RegisteredWorker::member).filter(member -> !state.isAbandoned(member));
    }

    /** Whether the elected incarnation is still the worker's current one. */
    public boolean isCurrentIncarnation(ElectedLeader elected) {
        return state.worker(elected.leader().worker())
                .filter(worker -> worker.member().equals(elected.leader()))
                .filter(worker -> worker.incarnation() == elected.incarnation())
                .isPresent();
    }

    /** Whether the member has sent a full report of its replicas. */
    public boolean reportedFully(Member member) {
        return hasCurrentDisk(member) && is(member.worker(), tracker -> tracker.fullReport);
    }

    /** Whether the member's worker is up and still has the member's disk. */
    public boolean alive(Member member) {
        return hasCurrentDisk(member) && is(member.worker(), WorkerTracker::up);
    }

    /** Whether the member is alive and eligible to lead. */
    public boolean healthy(Member member) {
        return hasCurrentDisk(member) && is(member.worker(), WorkerTracker::healthy) && !drained(member);
    }

    /** Returns LEADER_REGION; empty if it is not set. */
    public String leaderRegion() {
        return settings.leaderRegion();
    }

    /** Whether LEADER_REGION is set and the member is in it. */
    public boolean inLeaderRegion(Member member) {
        return !leaderRegion().isEmpty() && Zones.isIn(zone(member), leaderRegion());
    }

    /** Returns where the worker runs. Its machine is unknown until it has sent this controller a heartbeat. */
    public Location location(String worker) {
        return new Location(
                state.worker(worker).map(RegisteredWorker::zone).orElse(""),
                find(worker).map(tracker -> tracker.software.machine()).orElse(""));
    }

    /** Returns the zone of the member's worker; empty if it has none. */
    public String zone(Member member) {
        return state.worker(member.worker()).map(RegisteredWorker::zone).orElse("");
    }

    public boolean drained(Member member) {
        return state.drained().contains(member.worker());
    }

    /** Whether the member must be replaced, because its worker is down or has another disk. */
    public boolean lost(Member member) {
        return !hasCurrentDisk(member) || is(member.worker(), WorkerTracker::down);
    }

    /** Whether every live worker is shutting down. */
    public boolean allShuttingDown() {
        return trackers.values().stream().filter(WorkerTracker::up).allMatch(tracker -> tracker.draining);
    }

    /** Whether a write quorum of the configuration is alive. */
    public boolean canCommit(Configuration configuration) {
        return configuration.members().stream().filter(this::alive).count() >= configuration.writeQuorum();
    }

    /** Whether the live members can complete a fence of the partition. */
    public boolean canElect(PartitionState partition) {
        return canElect(partition, _ -> true);
    }

    /** Like {@link #canElect(PartitionState)}, counting only the selected members. */
    boolean canElect(PartitionState partition, Predicate<Member> counted) {
        Set<Member> voters = partition.fenceTargets();
        voters.removeIf(member -> !alive(member) || !counted.test(member));
        return ControllerRules.STANDARD.fenceIsComplete(partition, voters, this::lost);
    }

    /** Returns the workers eligible for more replicas. In a new cluster, that includes those low on disk space. */
    public List<RegisteredWorker> healthyWorkers() {
        boolean isNew = state.partitions().isEmpty();
        return state.workers().values().stream()
                .filter(worker -> is(worker.id(), isNew ? WorkerTracker::acceptsEmptyReplicas : WorkerTracker::healthy))
                .filter(worker -> !drained(worker.member()) && !degraded.cannotReplicate(worker.id()))
                .toList();
    }

    /** Returns the number of processes that are eligible for more replicas. */
    public int healthyProcesses() {
        return countProcesses(healthyWorkers().stream().map(RegisteredWorker::loop));
    }

    /** Returns the other loops that the worker's process has or will start, according to its last heartbeat. */
    public List<String> siblings(String worker) {
        WorkerTracker tracker = trackers.get(worker);
        return tracker == null || tracker.loops == 1
                ? List.of()
                : IntStream.rangeClosed(1, tracker.loops)
                        .filter(number -> number != tracker.loop.number())
                        .mapToObj(number -> new LoopId(tracker.loop.process(), number).toString())
                        .toList();
    }

    /** Whether another loop of the worker's process has a role in the partition, or may still store a replica of it. */
    public boolean siblingMayHold(String worker, PartitionState partition) {
        for (String sibling : siblings(worker)) {
            // An unregistered loop may have been removed with replicas on its disk.
            if (memberOf(sibling)
                    .map(member -> partition.needs(member)
                            || !is(sibling, tracker -> tracker.fullReport && !tracker.held.get(partition.partition())))
                    .orElse(true)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the worker is known and meets the condition. */
    public boolean is(String worker, Predicate<WorkerTracker> condition) {
        WorkerTracker tracker = trackers.get(worker);
        return tracker != null && condition.test(tracker);
    }

    /** Whether every worker is up and idle. */
    public boolean isQuiescent() {
        return trackers.values().stream().allMatch(WorkerTracker::isQuiescent);
    }

    /** Returns the number of processes in which all loops are up. */
    public int up() {
        return countProcesses(all().stream().map(tracker -> tracker.loop))
                - countProcesses(all().stream().filter(tracker -> !tracker.up()).map(tracker -> tracker.loop));
    }

    private static int countProcesses(Stream<LoopId> loops) {
        return (int) loops.map(LoopId::process).distinct().count();
    }
}
