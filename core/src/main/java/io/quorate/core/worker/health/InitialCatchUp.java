package io.quorate.core.worker.health;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.worker.WorkerCore;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides when a worker has caught up after startup, so that a rolling upgrade may stop the next one.
 *
 * <p>Every partition whose configuration includes the worker must have caught up once. If the configuration has an
 * earlier disk of the worker, that member must be replaced first. Learners are in no quorum and are ignored. The result
 * never reverts to false: an outage must not take the surviving workers out of service.
 */
public final class InitialCatchUp {
    /**
     * How long partitions without a leader are waited for once all others have caught up. An election takes far less. In
     * a longer outage there is nothing to catch up with, and the worker is needed for the other partitions. The only
     * worker of a cluster keeps waiting.
     */
    public static final long LEADERLESS_WAIT_NANOS = 30_000 * Now.NANOS_PER_MILLI;

    private final BitSet caughtUp = new BitSet();
    private OptionalLong onlyLeaderlessSinceNanos = OptionalLong.empty();
    private boolean complete;

    public boolean isComplete(Member self, WorkerCore core, Now now) {
        ClusterMap map = core.map();
        if (complete || map.version() == 0) {
            return complete;
        }
        for (ReplicaRoles roles : core.replicas()) {
            Optional<PartitionRoute> route = map.route(roles.partition);
            if ((roles.leads() || roles.follower.isCaughtUp())
                    && route.isPresent()
                    && route.get().configuration().contains(self)
                    && roles.replica.term() >= route.get().term()) {
                caughtUp.set(roles.partition);
            }
        }
        List<PartitionRoute> behind = map.routes().values().stream()
                .filter(route -> route.configuration().memberOf(self.worker()).isPresent())
                .filter(route -> !caughtUp.get(route.partition()))
                .toList();
        if (behind.stream().anyMatch(route -> route.leader().isPresent())) {
            onlyLeaderlessSinceNanos = OptionalLong.empty();
            return false;
        }
        long sinceNanos = onlyLeaderlessSinceNanos.orElse(now.monotonicNanos());
        onlyLeaderlessSinceNanos = OptionalLong.of(sinceNanos);
        complete =
                behind.isEmpty() || (map.processes() > 1 && now.monotonicNanos() - sinceNanos >= LEADERLESS_WAIT_NANOS);
        return complete;
    }
}
