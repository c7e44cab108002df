package io.quorate.simulation.check;

import io.quorate.core.cluster.Member;
import io.quorate.core.log.LogRecord;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.Replication;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that no member replies to a fence while a leader relies on its lease grant. That causes a stale read only if the
 * election is also very fast, which few seeds achieve.
 */
public final class PromiseCheck {
    private record Grantor(Member member, int partition) {}

    private record Grant(String leader, long term, long nanos) {}

    private final SimulatedCluster cluster;
    private final Map<Grantor, Grant> grants = new HashMap<>();

    public PromiseCheck(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    public void check(Member self, Effect effect) {
        if (effect instanceof Effect.SendReply(String leader, Replication.LeaseGranted granted)) {
            grants.put(
                    new Grantor(granted.from(), granted.partition()),
                    new Grant(leader, granted.term(), cluster.time.nanos()));
        } else if (effect instanceof Effect.Persist persist
                && persist.record() instanceof LogRecord.ReplicaDropped dropped) {
            // It was not a member, so its grant did not count.
            grants.remove(new Grantor(self, dropped.partition()));
        } else if (effect instanceof Effect.ReplyToController(String _, DirectiveReply.Fenced fenced)) {
            Grant grant = grants.get(new Grantor(fenced.from(), fenced.partition()));
            if (grant != null && grant.term() < fenced.term() && isInUse(grant, fenced.partition())) {
                throw new Violation(
                        Invariant.READ_UNDER_LEASE,
                        "partition %d: %s follows %s too soon".formatted(fenced.partition(), fenced, grant));
            }
        }
    }

    private boolean isInUse(Grant grant, int partition) {
        return cluster.time.nanos() - grant.nanos() < WorkerSettings.STANDARD.leaseNanos()
                && cluster.workers.stream()
                        .filter(worker -> worker.id.equals(grant.leader()))
                        .anyMatch(leader -> leader.inspect(partition)
                                .filter(replica -> replica.term() == grant.term()
                                        && replica.wouldReadAt(leader.now().monotonicNanos()))
                                .isPresent());
    }
}
