package io.quorate.core.replica;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.replica.catchup.Progress;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.ReplicaLog;
import io.quorate.core.replica.table.Lookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A view of a replica from outside, for probes and checks of invariants. It changes nothing. */
public final class ReplicaInspector {
    private final ReplicaRoles roles;
    private final Replica replica;

    public ReplicaInspector(ReplicaRoles roles) {
        this.roles = roles;
        this.replica = roles.replica();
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

    /** Whether the replica leads, or has received all that its leader has committed. */
    public boolean isCaughtUp() {
        return leads() || roles.follower().isCaughtUp();
    }

    /** Whether the replica leads and has committed its barrier. */
    public boolean established() {
        return roles.leader().filter(Leader::isEstablished).isPresent();
    }

    /**
     * Whether the replica would answer a linearizable read at that time of its monotonic clock without asking anybody.
     */
    public boolean wouldReadAt(long nanos) {
        return roles.leader().filter(leader -> leader.wouldReadAt(nanos)).isPresent();
    }

    /** Whether the replica waits for a lease to run out before it answers a fence. */
    public boolean awaitsPromise() {
        return roles.fencing().awaitsPromise();
    }

    /** Whether a lease that the replica granted has not run out. */
    public boolean hasPromised() {
        return roles.fencing().hasPromised();
    }

    /** Whether pieces of a snapshot have arrived. */
    public boolean isReceiving() {
        return roles.receiver().isReceiving();
    }

    /** Whether a snapshot is being installed as the replica's state. */
    public boolean isInstalling() {
        return replica.isInstalling();
    }

    /** Whether the replica is sending a snapshot to another one. */
    public boolean isSending() {
        Leader leader = roles.leader().orElse(null);
        if (leader != null) {
            for (Progress progress : leader.term().peers()) {
                if (progress.snapshot != null) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the replica keeps entries for another one that has its snapshot but has not caught up yet. */
    public boolean isCatchingUp() {
        Leader leader = roles.leader().orElse(null);
        if (leader != null) {
            for (Progress progress : leader.term().peers()) {
                if (progress.pin != null && progress.snapshot == null) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the state of a key is being read from the store. */
    public boolean isLoading() {
        return replica.storeReads().loadsInFlight() > 0;
    }

    /** The last position up to which the log is on disk. */
    public LogPosition durable() {
        return replica.log().durable();
    }

    /** Whether the entry is on the replica's disk. Applied entries that are no longer in memory are. */
    public boolean holdsOnDisk(LogPosition position) {
        ReplicaLog log = replica.log();
        return position.index() < log.base().index()
                || (position.index() <= log.durableIndex() && log.matches(position));
    }

    /** The last position of the log. */
    public LogPosition last() {
        return replica.log().last();
    }

    /** The last entries of the log, as far as they are in memory. */
    public List<Entry> lastEntries(int limit) {
        return replica.log().lastEntries(limit);
    }

    /** How many members' disks a leader knows to have the entry; 0 unless the replica leads. */
    public int acknowledgements(long index) {
        return roles.leader()
                .map(leader -> leader.term().acknowledgements(index))
                .orElse(0);
    }

    /** The position of the last applied entry. */
    public LogPosition applied() {
        return replica.table().applied();
    }

    /** How many idempotency keys and sessions the applied state has. */
    public int idempotencyRecords() {
        return replica.table().idempotencyRecords();
    }

    /** The applied entries after {@code index} that are still in memory. */
    public List<Entry> appliedAfter(long index) {
        List<Entry> entries = new ArrayList<>();
        long first = Math.max(index, replica.log().base().index()) + 1;
        for (long i = first; i <= replica.table().applied().index(); i++) {
            entries.add(replica.log().entryAt(i));
        }
        return entries;
    }

    /** What the replica has under a key, expired or not, given what its store has. */
    public Optional<Record> record(Space space, Bytes key, Optional<Record> stored) {
        return switch (replica.table().lookup(space, key)) {
            case Lookup.Found found -> Optional.of(found.record());
            case Lookup.Absent _ -> Optional.empty();
            case Lookup.NotInMemory _ -> stored;
        };
    }
}
