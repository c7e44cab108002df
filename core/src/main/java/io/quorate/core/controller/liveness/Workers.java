package io.quorate.core.controller.liveness;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.liveness.WorkerWatch.Condition;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerSettings;
import io.quorate.core.controller.state.Elected;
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
    private final SortedMap<String, WorkerWatch> watches = new TreeMap<>();
    private final ClusterState state;
    private long graceStartNanos;

    /**
     * @param links how the links stand by now
     */
    public Workers(ControllerSettings settings, ClusterState state, Map<String, Link> links, Now now) {
        this.settings = settings;
        this.state = state;
        this.graceStartNanos = now.monotonicNanos();
        state.workers().keySet().forEach(id -> watch(id, now).link = links.getOrDefault(id, Link.DISCONNECTED));
    }

    /** The workers as they are, in a state that is only thought of, and with some of them down. */
    public Workers supposing(ClusterState supposed, Predicate<RegisteredWorker> down, Now now) {
        Workers copy = new Workers(settings, supposed, Map.of(), now);
        supposed.workers().forEach((id, worker) -> {
            WorkerWatch real = watch(id, now);
            WorkerWatch watch = copy.watch(id, now);
            watch.condition = down.test(worker) ? Condition.DOWN : real.condition;
            watch.draining = real.draining;
            watch.diskLow = real.diskLow;
            watch.skewMillis = real.skewMillis;
        });
        return copy;
    }

    /** Forgives silence of a time in which this controller did not run. */
    public void late(long lateNanos, Now now) {
        graceStartNanos = now.monotonicNanos();
        for (WorkerWatch watch : watches.values()) {
            watch.detector.reset(now.monotonicNanos());
            watch.silentSinceNanos += Math.min(lateNanos, now.monotonicNanos() - watch.silentSinceNanos);
            watch.unreachable.clear();
            watch.stalled.clear();
        }
    }

    /** What was heard of the worker. */
    public WorkerWatch watch(String id, Now now) {
        return watches.computeIfAbsent(id, added -> new WorkerWatch(added, settings.heartbeatIntervalMillis(), now));
    }

    /** What was heard of the worker, if it is registered. */
    public Optional<WorkerWatch> known(String id) {
        return Optional.ofNullable(watches.get(id));
    }

    /** Forgets a worker that is not registered any more. */
    public void forget(String id) {
        watches.remove(id);
    }

    public Collection<WorkerWatch> all() {
        return watches.values();
    }

    /** Looks at every worker and answers those of which it thinks otherwise than before. */
    public SortedSet<String> check(Now now) {
        SortedSet<String> changed = new TreeSet<>();
        for (WorkerWatch watch : watches.values()) {
            boolean refused = refused(watch, now);
            if (refused) {
                watch.budget.reset();
            }
            change(watch, judge(watch, refused, now), now, changed);
        }
        return changed;
    }

    /** Takes in that a worker was heard just now; answers those of which it now thinks differently. */
    public SortedSet<String> heard(WorkerWatch watch, Now now) {
        SortedSet<String> changed = new TreeSet<>();
        change(watch, refused(watch, now) ? Condition.SUSPECTED : Condition.UP, now, changed);
        return changed;
    }

    private void change(WorkerWatch watch, Condition next, Now now, SortedSet<String> changed) {
        if (next == watch.condition) {
            return;
        }
        if (next == Condition.UP) {
            watch.upSinceNanos = now.monotonicNanos();
        }
        watch.condition = next;
        changed.add(watch.id);
    }

    /** Judges a worker. Silence and refusals make its condition worse; only a heartbeat makes it better. */
    private Condition judge(WorkerWatch watch, boolean refused, Now now) {
        if (watch.down() || watch.silentFor(settings.heartbeatTimeoutMillis(), now)) {
            return Condition.DOWN;
        }
        boolean graceOver = now.isPast(graceStartNanos, settings.heartbeatTimeoutMillis());
        boolean silent = watch.up() && graceOver && watch.detector.phi(now.monotonicNanos()) >= SUSPICION_PHI;
        return silent || refused ? Condition.SUSPECTED : watch.condition;
    }

    /** Why the worker is suspected or down. */
    public String evidence(WorkerWatch watch, Now now) {
        return !watch.down() && refused(watch, now) ? "it refuses connections" : watch.silence(now);
    }

    /** Two refused it, this controller among the witnesses; one is enough where there are hardly more. */
    private boolean refused(WorkerWatch watch, Now now) {
        if (watch.justStarted(now)) {
            return false;
        }
        int witnesses = watch.link == Link.REFUSED ? 1 : 0;
        int others = 0;
        for (WorkerWatch other : watches.values()) {
            if (other == watch || !other.up()) {
                continue;
            }
            others++;
            witnesses += other.unreachable.contains(watch.id) ? 1 : 0;
        }
        boolean oneIsEnough = others <= FEW_OTHERS && watch.link != Link.CONNECTED;
        return witnesses >= 2 || (witnesses == 1 && oneIsEnough);
    }

    /** Whether the worker's present disk is the member's. */
    public boolean onItsDisk(Member member) {
        return memberOf(member.worker()).filter(member::equals).isPresent();
    }

    /** The member that the worker is on its present disk, unless that was given up. */
    public Optional<Member> memberOf(String worker) {
        return state.worker(worker).map(RegisteredWorker::member).filter(member -> !state.gaveUp(member));
    }

    /** Whether the process that was elected still is the worker's present one. */
    public boolean is(Elected elected) {
        return state.worker(elected.leader().worker())
                .filter(worker -> worker.member().equals(elected.leader()))
                .filter(worker -> worker.incarnation() == elected.incarnation())
                .isPresent();
    }

    /** Whether what the member's worker has not reported it does not hold. */
    public boolean reportedFully(Member member) {
        return onItsDisk(member) && is(member.worker(), watch -> watch.fullReport);
    }

    /** Whether the member is on its disk and its worker is heard. */
    public boolean alive(Member member) {
        return onItsDisk(member) && is(member.worker(), WorkerWatch::up);
    }

    /** Whether the member is alive and nothing speaks against it as a leader. */
    public boolean good(Member member) {
        return onItsDisk(member) && is(member.worker(), WorkerWatch::good) && !drained(member);
    }

    /** Where leaders are to be; empty for anywhere. */
    public String leaderRegion() {
        return settings.leaderRegion();
    }

    /** Whether there is a region for leaders, and the member is in it. */
    public boolean atHome(Member member) {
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
        return !onItsDisk(member) || is(member.worker(), WorkerWatch::down);
    }

    /** Whether every worker that is heard is about to stop. */
    public boolean allStop() {
        return watches.values().stream().filter(WorkerWatch::up).allMatch(watch -> watch.draining);
    }

    /** Whether so many members are alive that the configuration can commit. */
    public boolean canWork(Configuration configuration) {
        return configuration.members().stream().filter(this::alive).count() >= configuration.writeQuorum();
    }

    /** The workers that can be given more to carry; before there is anything, those without room on their disks too. */
    public List<RegisteredWorker> goodOnes() {
        boolean isNew = state.partitions().isEmpty();
        return state.workers().values().stream()
                .filter(worker -> is(worker.id(), isNew ? WorkerWatch::canBegin : WorkerWatch::good))
                .filter(worker -> !drained(worker.member()))
                .toList();
    }

    private boolean is(String worker, Predicate<WorkerWatch> condition) {
        WorkerWatch watch = watches.get(worker);
        return watch != null && condition.test(watch);
    }

    /** Whether every worker is up and has nothing to say. */
    public boolean atRest() {
        return watches.values().stream().allMatch(WorkerWatch::atRest);
    }

    public int up() {
        return (int) watches.values().stream().filter(WorkerWatch::up).count();
    }
}
