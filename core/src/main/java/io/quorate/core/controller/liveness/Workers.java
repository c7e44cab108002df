package io.quorate.core.controller.liveness;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.liveness.WorkerTracker.Condition;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.ElectedLeader;
import io.quorate.core.controller.state.RegisteredWorker;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Who is alive, as far as an active controller knows.
 *
 * <p>Silence counts only while this controller ran itself: after it became active, and after its own loop was late, it
 * suspects nobody for silence until one HEARTBEAT_TIMEOUT has passed. Refused connections that others report are
 * evidence of their own and count at any time.
 */
public final class Workers {
    /** phi from which a worker is suspected: it is wrong once in 10^8 heartbeats. */
    private static final double SUSPICION_PHI = 8;

    private static final int FEW_OTHERS = 2;

    private final ControllerSettings settings;
    private final SortedMap<String, WorkerTracker> trackers = new TreeMap<>();
    private final ClusterState state;
    private long graceStartNanos;

    /**
     * @param links how the links stand by now
     */
    public Workers(ControllerSettings settings, ClusterState state, Map<String, Link> links, Now now) {
        this.settings = settings;
        this.state = state;
        this.graceStartNanos = now.monotonicNanos();
        state.workers().keySet().forEach(id -> tracker(id, now).link = links.getOrDefault(id, Link.DISCONNECTED));
    }

    /** The workers as they are, in a state that is only thought of, and with some of them down. */
    public Workers whatIf(ClusterState hypothetical, Predicate<RegisteredWorker> down, Now now) {
        Workers copy = new Workers(settings, hypothetical, Map.of(), now);
        hypothetical.workers().forEach((id, worker) -> {
            WorkerTracker real = tracker(id, now);
            WorkerTracker tracker = copy.tracker(id, now);
            tracker.condition = down.test(worker) ? Condition.DOWN : real.condition;
            tracker.draining = real.draining;
            tracker.diskLow = real.diskLow;
            tracker.skewMillis = real.skewMillis;
        });
        return copy;
    }

    /** Forgives silence of a time in which this controller did not run. */
    public void controllerPaused(long pauseNanos, Now now) {
        graceStartNanos = now.monotonicNanos();
        for (WorkerTracker tracker : trackers.values()) {
            tracker.detector.reset(now.monotonicNanos());
            tracker.silentSinceNanos += Math.min(pauseNanos, now.monotonicNanos() - tracker.silentSinceNanos);
            tracker.unreachable.clear();
            tracker.stalled.clear();
        }
    }

    /** What was heard of the worker. */
    public WorkerTracker tracker(String id, Now now) {
        return trackers.computeIfAbsent(id, added -> new WorkerTracker(added, settings.heartbeatIntervalMillis(), now));
    }

    /** What was heard of the worker, if it is registered. */
    public Optional<WorkerTracker> find(String id) {
        return Optional.ofNullable(trackers.get(id));
    }

    /** Forgets a worker that is not registered any more. */
    public void forget(String id) {
        trackers.remove(id);
    }

    public Collection<WorkerTracker> all() {
        return trackers.values();
    }

    /** Looks at every worker and answers those of which it thinks otherwise than before. */
    public SortedSet<String> check(Now now) {
        SortedSet<String> changed = new TreeSet<>();
        for (WorkerTracker tracker : trackers.values()) {
            boolean refused = refusesConnections(tracker, now);
            if (refused) {
                tracker.failoverLimiter.reset();
            }
            change(tracker, evaluate(tracker, refused, now), now, changed);
        }
        return changed;
    }

    /** Takes in that a worker was heard just now; answers those of which it now thinks differently. */
    public SortedSet<String> heartbeatReceived(WorkerTracker tracker, Now now) {
        SortedSet<String> changed = new TreeSet<>();
        change(tracker, refusesConnections(tracker, now) ? Condition.SUSPECTED : Condition.UP, now, changed);
        return changed;
    }

    private void change(WorkerTracker tracker, Condition next, Now now, SortedSet<String> changed) {
        if (next == tracker.condition) {
            return;
        }
        if (next == Condition.UP) {
            tracker.upSinceNanos = now.monotonicNanos();
        }
        tracker.condition = next;
        changed.add(tracker.id);
    }

    /** Judges a worker. Silence and refusals make its condition worse; only a heartbeat makes it better. */
    private Condition evaluate(WorkerTracker tracker, boolean refused, Now now) {
        if (tracker.down() || tracker.silentFor(settings.heartbeatTimeoutMillis(), now)) {
            return Condition.DOWN;
        }
        boolean graceOver = now.hasElapsed(graceStartNanos, settings.heartbeatTimeoutMillis());
        boolean silent = tracker.up() && graceOver && tracker.detector.phi(now.monotonicNanos()) >= SUSPICION_PHI;
        return silent || refused ? Condition.SUSPECTED : tracker.condition;
    }

    /** Why the worker is suspected or down. */
    public String evidence(WorkerTracker tracker, Now now) {
        return !tracker.down() && refusesConnections(tracker, now) ? "it refuses connections" : tracker.silence(now);
    }

    /** Two refused it, this controller among the witnesses; one is enough where there are hardly more. */
    private boolean refusesConnections(WorkerTracker tracker, Now now) {
        if (tracker.justStarted(now)) {
            return false;
        }
        int witnesses = tracker.link == Link.REFUSED ? 1 : 0;
        int others = 0;
        for (WorkerTracker other : trackers.values()) {
            if (other == tracker || !other.up()) {
                continue;
            }
            others++;
            witnesses += other.unreachable.contains(tracker.id) ? 1 : 0;
        }
        boolean oneIsEnough = others <= FEW_OTHERS && tracker.link != Link.CONNECTED;
        return witnesses >= 2 || (witnesses == 1 && oneIsEnough);
    }

    /** Whether the worker's present disk is the member's. */
    public boolean hasCurrentDisk(Member member) {
        return memberOf(member.worker()).filter(member::equals).isPresent();
    }

    /** The member that the worker is on its present disk, unless that was given up. */
    public Optional<Member> memberOf(String worker) {
        return state.worker(worker).map(RegisteredWorker::member).filter(member -> !state.isAbandoned(member));
    }

    /** Whether the process that was elected still is the worker's present one. */
    public boolean is(ElectedLeader elected) {
        return state.worker(elected.leader().worker())
                .filter(worker -> worker.member().equals(elected.leader()))
                .filter(worker -> worker.incarnation() == elected.incarnation())
                .isPresent();
    }

    /** Whether what the member's worker has not reported it does not hold. */
    public boolean reportedFully(Member member) {
        return hasCurrentDisk(member) && is(member.worker(), tracker -> tracker.fullReport);
    }

    /** Whether the member is on its disk and its worker is heard. */
    public boolean alive(Member member) {
        return hasCurrentDisk(member) && is(member.worker(), WorkerTracker::up);
    }

    /** Whether the member is alive and nothing speaks against it as a leader. */
    public boolean healthy(Member member) {
        return hasCurrentDisk(member) && is(member.worker(), WorkerTracker::healthy) && !drained(member);
    }

    /** Where leaders are to be; empty for anywhere. */
    public String leaderRegion() {
        return settings.leaderRegion();
    }

    /** Whether there is a region for leaders, and the member is in it. */
    public boolean inLeaderRegion(Member member) {
        return !leaderRegion().isEmpty() && Zones.isIn(zone(member), leaderRegion());
    }

    /** Empty for none. */
    public String zone(Member member) {
        return state.worker(member.worker()).map(RegisteredWorker::zone).orElse("");
    }

    /** Whether the member's worker gives its replicas away. */
    public boolean drained(Member member) {
        return state.drained().contains(member.worker());
    }

    /** Whether the member is to be replaced: its disk is no longer its worker's, or its worker is down. */
    public boolean lost(Member member) {
        return !hasCurrentDisk(member) || is(member.worker(), WorkerTracker::down);
    }

    /** Whether every worker that is heard is about to stop. */
    public boolean allShuttingDown() {
        return trackers.values().stream().filter(WorkerTracker::up).allMatch(tracker -> tracker.draining);
    }

    /** Whether so many members are alive that the configuration can commit. */
    public boolean canCommit(Configuration configuration) {
        return configuration.members().stream().filter(this::alive).count() >= configuration.writeQuorum();
    }

    /** The workers that can be given more to carry; before there is anything, those without room on their disks too. */
    public List<RegisteredWorker> healthyWorkers() {
        boolean isNew = state.partitions().isEmpty();
        return state.workers().values().stream()
                .filter(worker -> is(worker.id(), isNew ? WorkerTracker::acceptsEmptyReplicas : WorkerTracker::healthy))
                .filter(worker -> !drained(worker.member()))
                .toList();
    }

    private boolean is(String worker, Predicate<WorkerTracker> condition) {
        WorkerTracker tracker = trackers.get(worker);
        return tracker != null && condition.test(tracker);
    }

    /** Whether every worker is up and has nothing to say. */
    public boolean isQuiescent() {
        return trackers.values().stream().allMatch(WorkerTracker::isQuiescent);
    }

    public int up() {
        return (int) trackers.values().stream().filter(WorkerTracker::up).count();
    }
}
