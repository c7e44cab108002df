package io.quorate.server.redis.discovery;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Loops;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.server.redis.peers.PeerQueries;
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

    /** Longer than a failover, after which the map no longer depends on a failed worker. */
    static final int SILENT_TICKS = 10;

    private final PeerQueries peers;
    private final Map<String, Long> silentTicks = new HashMap<>();

    Reachability(PeerQueries peers) {
        this.peers = peers;
    }

    void tick(ClusterMap map) {
        Set<String> heard = peers.takeHeard();
        silentTicks.keySet().retainAll(map.workers().keySet());
        for (String worker : map.workers().keySet()) {
            if (heard.contains(worker) || Loops.number(worker) > 1 || Loops.shareProcess(worker, peers.self())) {
                silentTicks.remove(worker);
            } else if (silentTicks.merge(worker, 1L, Long::sum) % PING_TICKS == 0) {
                peers.ping(worker);
            }
        }
    }

    boolean isSilent(String worker) {
        return silentTicks.getOrDefault(Loops.process(worker), 0L) >= SILENT_TICKS;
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
        return !isSilent(route.leader().orElseThrow().worker())
                && 2
                                * members.stream()
                                        .filter(member -> isSilent(member.worker()))
                                        .count()
                        <= members.size();
    }
}
