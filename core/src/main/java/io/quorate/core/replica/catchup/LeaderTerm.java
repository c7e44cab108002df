package io.quorate.core.replica.catchup;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.replica.state.Replica;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A leader's term, its configuration and the {@link Progress} of each peer; {@code ProgressTracker} in etcd's raft. */
public final class LeaderTerm {
    public final long number;
    public final Configuration configuration;
    /** The voting members, except the leader. */
    public final List<Progress> members;

    private final Replica replica;

    private final Map<Member, Progress> learners = new LinkedHashMap<>();
    /** What {@link #acknowledged}, {@link #written} and {@link #grantedNanos} return, until the next such call. */
    private final long[] scratch;

    private List<Progress> peers;
    private boolean ended;

    public LeaderTerm(Replica replica, Member self, long number, Configuration configuration) {
        this.replica = replica;
        this.number = number;
        this.configuration = configuration;
        long first = replica.log.last().index() + 1;
        this.members = configuration.members().stream()
                .filter(member -> !member.equals(self))
                .map(member -> new Progress(member, false, first))
                .toList();
        this.peers = members;
        this.scratch = new long[members.size()];
    }

    public List<Progress> peers() {
        return peers;
    }

    /** Whether this leader has stepped down. */
    public boolean hasEnded() {
        return ended;
    }

    public void end() {
        ended = true;
    }

    /** Replaces the set of learners; returns the peers that are no longer replicated to. */
    public List<Progress> updateLearners(List<Member> next) {
        List<Progress> removed = new ArrayList<>(learners.values());
        removed.removeIf(progress -> next.contains(progress.member));
        learners.keySet().retainAll(next);
        for (Member member : next) {
            if (!configuration.contains(member) && !learners.containsKey(member)) {
                Progress progress =
                        new Progress(member, true, replica.log.last().index() + 1);
                progress.probeFrom(progress.next);
                learners.put(member, progress);
                removed.addAll(markReplacedDisks(member));
            }
        }
        peers = Stream.concat(members.stream(), learners.values().stream()).toList();
        return removed;
    }

    /** Marks the members that are earlier disks of the given member's worker as replaced, and returns them. */
    public List<Progress> markReplacedDisks(Member current) {
        List<Progress> removed = new ArrayList<>();
        for (Progress progress : members) {
            boolean replaced = progress.member.worker().equals(current.worker()) && !progress.member.equals(current);
            if (replaced && !progress.diskReplaced) {
                progress.diskReplaced = true;
                removed.add(progress);
            }
        }
        return removed;
    }

    /** Returns the progress of a member or learner, or null if it is neither. */
    @Nullable public Progress find(Member member) {
        for (Progress progress : members) {
            if (progress.member.equals(member)) {
                return progress;
            }
        }
        return learners.get(member);
    }

    /** How many members, including the leader, have everything up to the index on disk. */
    public int acknowledgements(long index) {
        int count = replica.log.durableIndex() >= index ? 1 : 0;
        for (Progress progress : members) {
            count += !progress.diskReplaced && progress.match >= index ? 1 : 0;
        }
        return count;
    }

    /**
     * Whether faster members suffice for a write quorum, and at least one follower is among them. It is false for the
     * preferred leader and for learners, because an election needs them to be up to date.
     */
    boolean commitsWithout(Progress peer, long nowNanos) {
        int ahead = 0;
        for (Progress progress : members) {
            ahead += progress.isAheadOf(peer, nowNanos) ? 1 : 0;
        }
        return ahead >= Math.max(1, configuration.writeQuorum() - 1)
                && !peer.learner
                && !peer.member.equals(configuration.members().getFirst());
    }

    /** Returns each other member's match index; -1 if its disk was replaced. */
    public long[] acknowledged() {
        long[] indexes = scratch;
        for (int i = 0; i < indexes.length; i++) {
            Progress progress = members.get(i);
            indexes[i] = progress.diskReplaced ? -1 : progress.match;
        }
        return indexes;
    }

    /** Like {@link #acknowledged}, including the entries that are written and not synced. */
    public long[] written() {
        long[] indexes = acknowledged();
        for (int i = 0; i < indexes.length; i++) {
            Progress progress = members.get(i);
            indexes[i] = progress.diskReplaced ? -1 : Math.max(indexes[i], progress.written);
        }
        return indexes;
    }

    /** Returns, for each other member, when the last lease request that it granted was sent. */
    public long[] grantedNanos() {
        long[] nanos = scratch;
        for (int i = 0; i < nanos.length; i++) {
            nanos[i] = members.get(i).grantedNanos;
        }
        return nanos;
    }
}
