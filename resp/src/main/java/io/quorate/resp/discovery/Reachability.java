package io.quorate.resp.discovery;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.ProcessId;
import io.quorate.resp.peers.PeerQueries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the worker processes that this one cannot reach. It counts ticks instead of time, so that a pause of its own does
 * not make the others seem silent. Confined to the event loop.
 */
final class Reachability {
    private static final int PING_TICKS = 2;

    static final int SILENT_TICKS = 10;

    /** Longer than a failover that must first replace the active controller, which may have shared the leader's node. */
    private static final int FAILOVER_TICKS = 40;

    private final PeerQueries peers;
    private final Map<ProcessId, Long> silentTicks = new HashMap<>();

    Reachability(PeerQueries peers) {
        this.peers = peers;
    }

    void tick(ClusterMap map) {
        Set<String> heard = peers.takeHeard();
        silentTicks.keySet().removeIf(process -> !map.workers().containsKey(process.id()));
        for (String worker : map.workers().keySet()) {
            LoopId loop = LoopId.of(worker);
            if (!loop.isFirst() || LoopId.shareProcess(worker, peers.self)) {
                continue;
            }
            if (heard.contains(worker)) {
                silentTicks.remove(loop.process());
            } else if (silentTicks.merge(loop.process(), 1L, Long::sum) % PING_TICKS == 0) {
                peers.ping(worker);
            }
        }
    }

    boolean isSilent(ProcessId process) {
        return silentTicks(process) >= SILENT_TICKS;
    }

    long silentTicks(ProcessId process) {
        return silentTicks.getOrDefault(process, 0L);
    }

    /**
     * Whether most of the partitions with a leader are out of reach. A worker that has a controller does not stay in that
     * state when others fail, because its next map takes the leadership from them.
     */
    boolean isCutOff(ClusterMap map) {
        return silentTicks.keySet().stream().anyMatch(this::isSilent)
                && map.routes().values().stream()
                                .filter(route -> route.leader().isPresent())
                                .mapToInt(route -> reaches(route) ? 1 : -1)
                                .sum()
                        < 0;
    }

    private boolean reaches(PartitionRoute route) {
        List<Member> members = route.configuration().members();
        long silent =
                members.stream().map(Member::process).filter(this::isSilent).count();
        return silentTicks.getOrDefault(route.leader().orElseThrow().process(), 0L) < FAILOVER_TICKS
                && 2 * silent <= members.size();
    }
}
