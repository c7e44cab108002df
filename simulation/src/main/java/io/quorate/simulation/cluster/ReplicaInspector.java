package io.quorate.simulation.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.key.Database;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.catchup.Progress;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.ReplicaLog;
import io.quorate.core.replica.table.Lookup;
import io.quorate.core.worker.WorkerCore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A read-only view of a replica, for probes and invariant checks. */
public final class ReplicaInspector {
    private final ReplicaRoles roles;
    private final Replica replica;

    private ReplicaInspector(ReplicaRoles roles) {
        this.roles = roles;
        this.replica = roles.replica;
    }

    public static List<ReplicaInspector> all(WorkerCore core) {
        return core.replicas().stream().map(ReplicaInspector::new).toList();
    }

    public int partition() {
        return replica.partition;
    }

    public long term() {
        return replica.term();
    }

    /** Whether the term would survive a restart. */
    public boolean termIsDurable() {
        return replica.termIsDurable();
    }

    public boolean leads() {
        return roles.leads();
    }

    /** Whether the replica leads and has committed its barrier. */
    public boolean established() {
        return roles.leader().filter(Leader::isEstablished).isPresent();
    }

    /** Whether the replica would serve a linearizable read from its lease at that monotonic time. */
    public boolean wouldReadAt(long nanos) {
        return roles.leader().filter(leader -> leader.wouldReadAt(nanos)).isPresent();
    }

    /** Whether the reply to a fence is waiting for a lease to expire. */
    public boolean awaitsPromise() {
        return roles.fencing.awaitsPromise();
    }

    public boolean isInstalling() {
        return replica.isInstalling();
    }

    /** Whether the replica is in the step. Those of a disk or of the controller are never a replica's. */
    boolean isIn(Coverage.Step step, WorkerCore core, ClusterState state) {
        return switch (step) {
            case LEADING -> established();
            case RELEASED ->
                roles.leader()
                        .map(leader -> leader.quorum.relaxed)
                        .filter(relaxed -> relaxed.size() == 0 && relaxed.lastIndex(Database.SHARDED) > 0)
                        .isPresent();
            case BEFORE_BARRIER -> leads() && !established();
            case SUPERSEDED ->
                leads()
                        && state.partition(partition())
                                        .map(PartitionState::term)
                                        .orElse(0L)
                                > term();
            case FOLLOWING -> !leads();
            case UNCOMMITTED_TAIL -> last().index() > applied().index();
            case LEASE_GRANTED -> roles.fencing.hasPromised();
            case FENCE_AWAITS_LEASE -> awaitsPromise();
            case TRANSACTION_OPEN -> leads() && !replica.transactions().isEmpty();
            case LOADING -> replica.storeReads.loadsInFlight() > 0;
            case CHECKPOINT -> core.checkpoint.isRunning();
            case DISK_BEHIND -> core.backpressure().diskIsBehind();
            case SENDING_SNAPSHOT -> anyPeer(peer -> peer.snapshot != null);
            case CATCHING_UP -> anyPeer(peer -> peer.pin != null && peer.snapshot == null);
            case RECEIVING_SNAPSHOT -> roles.receiver.isReceiving();
            case INSTALLING_SNAPSHOT -> isInstalling();
            case UNSYNCED_TAIL, ELECTION, MINORITY_FENCED, SEVERAL_CONFIGURATIONS, LEARNING, NEW_CONFIGURATION -> false;
        };
    }

    private boolean anyPeer(Predicate<Progress> condition) {
        return roles.leader()
                .filter(leader -> leader.quorum.term.peers().stream().anyMatch(condition))
                .isPresent();
    }

    public boolean longRequestBlocks(Claim claim) {
        return roles.leader().filter(leader -> leader.longLocks().blocks(claim)).isPresent();
    }

    public LogPosition durable() {
        return replica.log.durable();
    }

    /** Whether the entry is durable here, in the log or in the store. */
    public boolean holdsOnDisk(LogPosition position) {
        ReplicaLog log = replica.log;
        return position.index() < log.base().index()
                || (position.index() <= log.durableIndex() && log.matches(position));
    }

    public LogPosition last() {
        return replica.log.last();
    }

    /** Returns the last entries of the log that are still in memory. */
    public List<Entry> lastEntries(int limit) {
        return replica.log.lastEntries(limit);
    }

    /** Returns how many members are known to have the entry on disk; 0 unless this is the leader. */
    public int acknowledgements(long index) {
        return roles.leader()
                .map(leader -> leader.quorum.term.acknowledgements(index))
                .orElse(0);
    }

    public LogPosition applied() {
        return replica.table.applied();
    }

    public int idempotencyRecords() {
        return replica.table.idempotencyRecords();
    }

    /** The applied entries after {@code index} that are still in memory. */
    public List<Entry> appliedAfter(long index) {
        List<Entry> entries = new ArrayList<>();
        long first = Math.max(index, replica.log.base().index()) + 1;
        for (long i = first; i <= replica.table.applied().index(); i++) {
            entries.add(replica.log.entryAt(i));
        }
        return entries;
    }

    /** Returns the key's record, expired or not: from memory, or else {@code stored}. */
    public Optional<Record> record(Space space, Bytes key, Optional<Record> stored) {
        return orStored(replica.table.lookup(space, key, false), () -> stored);
    }

    /** As {@link #record}, but fills the read cache like a client, so that a later check finds a stale entry. */
    public Optional<Record> read(Space space, Bytes key, Supplier<Optional<Record>> stored) {
        return orStored(replica.table.lookup(space, key), stored);
    }

    private static Optional<Record> orStored(Lookup inMemory, Supplier<Optional<Record>> stored) {
        return switch (inMemory) {
            case Lookup.Found found -> Optional.of(found.record());
            case Lookup.Absent _ -> Optional.empty();
            case Lookup.NotInMemory _ -> stored.get();
        };
    }
}
