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
 * Decides when an elected leader is established and when it must be replaced (failover).
 *
 * <p>A leader with a new incarnation or disk never leads again in its term, so a new term starts at once. A leader that
 * may still be running is replaced only if the other members can take over.
 */
public final class LeaderMonitor {
    private static final long LEAD_TIMEOUT_MILLIS = 5_000;

    private static final int PARTITIONS_PER_LEAD_TIMEOUT = 1_024;

    /** How long a leader stays that has won the election to replace it, if it was degraded by then. */
    private static final long DEGRADED_RETRY_MILLIS = 30_000;

    private final ClusterState state;
    private final Workers workers;
    private final Election election;

    public LeaderMonitor(ClusterState state, Workers workers, Election election) {
        this.state = state;
        this.workers = workers;
        this.election = election;
    }

    /** Handles a partition whose current term has a leader; returns whether it proposed a change. */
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
            tracker.degradedFailoverNanos = Optional.of(now.monotonicNanos())
                    .filter(_ -> workers.degraded().contains(elected.leader().worker()));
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
        return election.revertIfUnviable(partition, tracker, now, batch);
    }

    /** Returns why the leader definitely no longer leads. */
    private Optional<String> lossReason(ElectedLeader elected) {
        String id = elected.leader().worker();
        Optional<RegisteredWorker> worker = state.worker(id);
        if (worker.filter(registered -> registered.member().equals(elected.leader()))
                .isEmpty()) {
            return Optional.of(id + " has a new disk");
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
            return Optional.of("all workers are shutting down");
        }
        if (worker.draining && worker.keepsLeaders) {
            return Optional.of(worker.id + " has the only vote and is shutting down");
        }
        if (worker.draining || worker.diskLow) {
            return Optional.of(worker.id + (worker.draining ? " is shutting down" : " is low on disk space"))
                    .filter(reason -> tracker.termIsOldEnough(now)
                            && othersCanCommit(partition, leader)
                            && anotherCanLead(partition, leader));
        }
        if (workers.drained(leader)) {
            return Optional.of(worker.id + " is drained")
                    .filter(reason -> tracker.termIsOldEnough(now)
                            && workers.canCommit(partition.configuration())
                            && anotherCanLead(partition, leader));
        }
        Optional<String> suspicion = suspicion(partition, worker)
                .filter(reason -> othersCanElect(partition, leader) && othersCanCommit(partition, leader))
                .or(() -> corrupt(partition, leader, tracker))
                .filter(reason -> worker.failoverLimiter.allows(now));
        if (suspicion.isPresent()) {
            worker.failoverLimiter.recordFailover(now);
            return suspicion;
        }
        return notLeading(partition, worker, tracker, now).or(() -> degraded(partition, leader, tracker, now));
    }

    /** A degraded leader may never answer a fence, so the other members must be able to take over by themselves. */
    private Optional<String> degraded(PartitionState partition, Member leader, PartitionTracker tracker, Now now) {
        if (!workers.degraded().contains(leader.worker())) {
            return Optional.empty();
        }
        boolean isDue = tracker.termIsOldEnough(now)
                && tracker.degradedFailoverNanos
                        .filter(_ -> tracker.avoided.equals(Optional.of(leader)))
                        .map(then -> now.hasElapsed(then, DEGRADED_RETRY_MILLIS))
                        .orElse(true);
        boolean othersSuffice = partition.retained().stream()
                .map(RetainedConfiguration::configuration)
                .allMatch(each -> each.without(leader).stream()
                                .filter(member -> workers.healthy(member)
                                        && !workers.degraded().isFaulty(member.worker()))
                                .count()
                        >= Math.max(each.fenceQuorum(), each.writeQuorum()));
        return isDue
                        && othersSuffice
                        && partition.configuration().members().stream().anyMatch(workers::fit)
                ? Optional.of(leader.process() + " is degraded")
                : Optional.empty();
    }

    private static Optional<String> suspicion(PartitionState partition, WorkerTracker worker) {
        if (worker.condition == WorkerTracker.Condition.SUSPECTED) {
            return Optional.of(worker.id + " is suspected to have failed");
        }
        return worker.stalled.get(partition.partition())
                ? Optional.of(worker.id + " cannot reach its write quorum")
                : Optional.empty();
    }

    /** Detects an elected leader that is running but has not started leading in time. */
    private Optional<String> notLeading(
            PartitionState partition, WorkerTracker worker, PartitionTracker tracker, Now now) {
        boolean leads = tracker.leaderReport(partition).isPresent();
        boolean withinTimeout =
                !now.hasElapsed(tracker.electedSinceNanos, leadTimeoutMillis(tracker.concurrentElections));
        return leads || withinTimeout || !worker.up() || !worker.fullReport
                ? Optional.empty()
                : Optional.of(worker.id + " was elected but did not start leading");
    }

    /** Whether the other members can complete a fence, and one of them can lead. */
    private boolean othersCanElect(PartitionState partition, Member leader) {
        return anotherCanLead(partition, leader)
                && partition.retained().stream()
                        .map(RetainedConfiguration::configuration)
                        .allMatch(each -> liveOthers(each, leader) >= each.fenceQuorum());
    }

    private boolean anotherCanLead(PartitionState partition, Member leader) {
        return partition.configuration().without(leader).stream().anyMatch(workers::healthy);
    }

    /** A corrupted leader is replaced only once another member is intact and has nearly caught up. */
    private Optional<String> corrupt(PartitionState partition, Member leader, PartitionTracker tracker) {
        boolean hasSuccessor = tracker.peers(partition)
                .filter(peer -> peer.hasCaughtUp() && !peer.learner())
                .map(PeerProgress::member)
                .anyMatch(member -> workers.healthy(member) && !tracker.isCorrupted(member));
        return tracker.isCorrupted(leader) && hasSuccessor && workers.canCommit(partition.configuration())
                ? Optional.of(leader.worker() + " has a corrupt replica")
                : Optional.empty();
    }

    private boolean othersCanCommit(PartitionState partition, Member leader) {
        Configuration configuration = partition.configuration();
        return liveOthers(configuration, leader) >= configuration.writeQuorum();
    }

    private long liveOthers(Configuration configuration, Member leader) {
        return configuration.without(leader).stream().filter(workers::alive).count();
    }

    /** Returns how long an elected leader has to start leading, given the number of concurrent elections. */
    private static long leadTimeoutMillis(int partitions) {
        return LEAD_TIMEOUT_MILLIS * (1L + partitions / PARTITIONS_PER_LEAD_TIMEOUT);
    }
}
