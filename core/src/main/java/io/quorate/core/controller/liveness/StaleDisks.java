package io.quorate.core.controller.liveness;

import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.message.Heartbeat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Detects stale disks, which were restored from a snapshot, and holds their workers while the data may be needed.
 *
 * <p>A stale disk never votes. It is quarantined as soon as every partition can elect a leader without it. Until then
 * it may have the newest surviving data, as when all volumes were restored, so its worker is held: neither registered
 * nor rejected, until other replicas return or an operator salvages the cluster.
 */
public final class StaleDisks {
    /** A worker counts as held for this long after its last heartbeat. */
    private static final long HELD_MILLIS = 3_000;

    private record Held(Heartbeat heartbeat, long receivedNanos) {}

    private final ClusterState state;
    private final Workers workers;
    private final Watermarks watermarks;
    private final ControllerRules rules;

    /** At most one for each registered worker. */
    private final SortedMap<String, Held> held = new TreeMap<>();

    public StaleDisks(ClusterState state, Workers workers, Watermarks watermarks, ControllerRules rules) {
        this.state = state;
        this.workers = workers;
        this.watermarks = watermarks;
        this.rules = rules;
    }

    /** Whether a new incarnation's disk is behind the watermark that it reported earlier. */
    boolean isBehind(Heartbeat heartbeat) {
        return rules.isStaleDisk(heartbeat.watermark(), watermarks.of(heartbeat.member()));
    }

    /**
     * Holds the sender if some partition cannot elect a leader without its disk; returns whether it is held.
     *
     * @param stale whether the state may be missing committed commands, so that any disk may be needed
     */
    boolean hold(Heartbeat heartbeat, boolean stale, Now now) {
        Member disk = heartbeat.member();
        held.remove(disk.worker());
        boolean needed = state.worker(disk.worker()).isPresent() && (stale || isNeeded(disk, _ -> true));
        if (needed) {
            held.put(disk.worker(), new Held(heartbeat, now.monotonicNanos()));
        }
        return needed;
    }

    /**
     * Whether some partition cannot elect a leader without the disk.
     *
     * @param reliable selects the live workers that may be counted
     */
    boolean isNeeded(Member disk, Predicate<String> reliable) {
        Predicate<Member> counted =
                member -> !member.equals(disk) && !held.containsKey(member.worker()) && reliable.test(member.worker());
        return state.partitions().values().stream()
                .anyMatch(partition -> partition.isRetained(disk) && !workers.canElect(partition, counted));
    }

    /** Stops holding a worker whose disk was accepted. */
    void release(String worker) {
        held.remove(worker);
    }

    /** Returns the last heartbeat of each held worker, with its full report. */
    public List<Heartbeat> held(Now now) {
        return held.values().stream()
                .filter(each -> each.heartbeat().full() && !now.hasElapsed(each.receivedNanos(), HELD_MILLIS))
                .map(Held::heartbeat)
                .toList();
    }

    public boolean holds(String worker, Now now) {
        return held(now).stream().anyMatch(heartbeat -> heartbeat.worker().equals(worker));
    }
}
