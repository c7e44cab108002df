package io.quorate.core.controller.leadership;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ElectedLeader;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RegisteredWorker;
import io.quorate.core.controller.state.RetainedConfiguration;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.PartitionReport.PeerProgress;
import java.util.Optional;

/**
 * Decides whether an elected leader stays, and when it counts as established.
 *
 * <p>A leader whose process or disk is another one never leads again in its term, so a further term starts at once. A
 * leader that may still be there loses its place only to others that can do without it.
 */
public final class LeaderMonitor {
    private static final long LEAD_TIMEOUT_MILLIS = 5_000;

    private static final int PARTITIONS_PER_LEAD_TIMEOUT = 1_024;

    private final ClusterState state;
    private final Workers workers;
    private final Election election;

    public LeaderMonitor(ClusterState state, Workers workers, Election election) {
        this.state = state;
        this.workers = workers;
        this.election = election;
    }

    /**
     * Decides about a partition whose greatest term has a leader.
     *
     * @return whether it decided something
     */
    public boolean propose(
            PartitionState partition, ElectedLeader elected, PartitionTracker tracker, Now now, MetadataBatch batch) {
        Optional<String> loss = lossReason(elected);
        if (loss.isPresent()) {
            Configuration next = election.fallbackConfiguration(partition).orElse(partition.configuration());
            batch.startTerm(partition, tracker.termOnDisk, next, loss.get());
            return true;
        }
        Optional<String> failover = failoverReason(partition, elected.leader(), tracker, now);
        if (failover.isPresent()) {
            tracker.avoidNext(elected.leader());
            batch.startTerm(partition, tracker.termOnDisk, partition.configuration(), failover.get());
            return true;
        }
        if (partition.established()) {
            return false;
        }
        if (tracker.leaderReport(partition).map(PartitionReport::established).orElse(false)) {
            batch.establish(partition);
            return true;
        }
        return abort(partition, tracker, now, batch);
    }

    /** Why the leader surely does not lead any more, in words that follow "because". */
    private Optional<String> lossReason(ElectedLeader elected) {
        String id = elected.leader().worker();
        Optional<RegisteredWorker> worker = state.worker(id);
        if (worker.filter(registered -> registered.member().equals(elected.leader()))
                .isEmpty()) {
            return Optional.of(id + " has another disk");
        }
        return worker.filter(registered -> registered.incarnation() != elected.incarnation())
                .map(registered -> id + " was restarted");
    }

    private Optional<String> failoverReason(
            PartitionState partition, Member leader, PartitionTracker tracker, Now now) {
        WorkerTracker worker = workers.find(leader.worker()).orElse(null);
        if (worker == null) {
            return Optional.empty();
        }
        if (worker.down()) {
            return Optional.of(worker.id + " is down").filter(reason -> othersCanElect(partition, leader));
        }
        if (worker.draining && workers.allShuttingDown()) {
            return Optional.of("every worker is about to stop");
        }
        if (worker.draining || worker.diskLow) {
            return Optional.of(worker.id + (worker.draining ? " is about to stop" : " has no room on its disk"))
                    .filter(reason -> termIsOldEnough(tracker, now)
                            && othersCanCommit(partition, leader)
                            && anotherCanLead(partition, leader));
        }
        if (workers.drained(leader)) {
            return Optional.of(worker.id + " is drained")
                    .filter(reason -> termIsOldEnough(tracker, now)
                            && workers.canCommit(partition.configuration())
                            && anotherCanLead(partition, leader));
        }
        Optional<String> suspicion = suspicion(partition, worker)
                .filter(reason -> othersCanElect(partition, leader) && othersCanCommit(partition, leader))
                .or(() -> damage(partition, leader, tracker))
                .filter(reason -> worker.failoverLimiter.allows(now));
        if (suspicion.isPresent()) {
            worker.failoverLimiter.spend(now);
            return suspicion;
        }
        return notLeading(partition, worker, tracker, now);
    }

    private static Optional<String> suspicion(PartitionState partition, WorkerTracker worker) {
        if (worker.condition == WorkerTracker.Condition.SUSPECTED) {
            return Optional.of(worker.id + " is suspected");
        }
        return worker.stalled.get(partition.partition())
                ? Optional.of(worker.id + " reaches no quorum")
                : Optional.empty();
    }

    /** Whether a leader was elected and runs but does not lead, because its order to lead came to nothing. */
    private Optional<String> notLeading(
            PartitionState partition, WorkerTracker worker, PartitionTracker tracker, Now now) {
        boolean leads = tracker.leaderReport(partition).isPresent();
        boolean withinTimeout =
                !now.hasElapsed(tracker.electedSinceNanos, leadTimeoutMillis(tracker.concurrentElections));
        return leads || withinTimeout || !worker.up() || !worker.fullReport
                ? Optional.empty()
                : Optional.of(worker.id + " does not lead");
    }

    /** Whether others than the leader can complete a fence, and one of them lead. */
    private boolean othersCanElect(PartitionState partition, Member leader) {
        return anotherCanLead(partition, leader)
                && partition.retained().stream()
                        .map(RetainedConfiguration::configuration)
                        .allMatch(each -> liveOthers(each, leader) >= each.fenceQuorum());
    }

    private boolean anotherCanLead(PartitionState partition, Member leader) {
        return partition.configuration().members().stream()
                .anyMatch(member -> !member.equals(leader) && workers.healthy(member));
    }

    /**
     * A damaged leader is replaced only once another member has a whole state and, but for what is on its way, the same
     * log.
     */
    private Optional<String> damage(PartitionState partition, Member leader, PartitionTracker tracker) {
        boolean hasSuccessor = tracker.leaderReport(partition).stream()
                .flatMap(report -> report.peers().stream())
                .filter(peer -> peer.close() && !peer.learner())
                .map(PeerProgress::member)
                .anyMatch(member -> workers.healthy(member) && !tracker.isDamaged(member));
        return tracker.isDamaged(leader) && hasSuccessor && workers.canCommit(partition.configuration())
                ? Optional.of(leader.worker() + " cannot read all of its replica")
                : Optional.empty();
    }

    private boolean othersCanCommit(PartitionState partition, Member leader) {
        Configuration configuration = partition.configuration();
        return liveOthers(configuration, leader) >= configuration.writeQuorum();
    }

    private long liveOthers(Configuration configuration, Member leader) {
        return configuration.members().stream()
                .filter(member -> !member.equals(leader) && workers.alive(member))
                .count();
    }

    /** Goes back to the replicas before if new ones are lost before their term is established. */
    private boolean abort(PartitionState partition, PartitionTracker tracker, Now now, MetadataBatch batch) {
        Optional<Configuration> fallback =
                termIsOldEnough(tracker, now) ? election.fallbackConfiguration(partition) : Optional.empty();
        fallback.ifPresent(next -> batch.startTerm(partition, tracker.termOnDisk, next, "the new replicas are lost"));
        return fallback.isPresent();
    }

    private static boolean termIsOldEnough(PartitionTracker tracker, Now now) {
        return now.hasElapsed(tracker.termSinceNanos, Election.MIN_TERM_MILLIS);
    }

    /** An elected leader that runs and does not lead for so long is given up, when so many terms began together. */
    private static long leadTimeoutMillis(int partitions) {
        return LEAD_TIMEOUT_MILLIS * (1L + partitions / PARTITIONS_PER_LEAD_TIMEOUT);
    }
}
