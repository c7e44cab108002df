package io.quorate.core.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The replicas of a partition in one term, and the write quorum.
 *
 * @param members the replicas, with the preferred leader first
 * @param writeQuorum W, from 1 to the number of members
 */
public record Configuration(List<Member> members, int writeQuorum) {
    public Configuration {
        members = List.copyOf(members);
        if (writeQuorum < 1 || writeQuorum > members.size()) {
            throw new IllegalArgumentException("write quorum " + writeQuorum + " of " + members.size() + " replicas");
        }
        for (int i = 1; i < members.size(); i++) {
            if (members.indexOf(members.get(i)) < i) {
                throw new IllegalArgumentException("duplicate member in " + members);
            }
        }
    }

    /** Returns F = N − W + 1, so that any F members intersect any write quorum. */
    public int fenceQuorum() {
        return members.size() - writeQuorum + 1;
    }

    /** Whether these settings would leave committed data on one disk that this configuration has on more. */
    public boolean needsVerification(int nextReplicas, int nextWriteQuorum) {
        return nextWriteQuorum == 1 && (writeQuorum > 1 || members.size() > nextReplicas);
    }

    /** Whether the worker is a member with exactly this disk. */
    public boolean contains(Member member) {
        return members.contains(member);
    }

    /** Returns the configuration in which this member and the preferred leader have changed places. */
    public Configuration preferring(Member member) {
        List<Member> reordered = new ArrayList<>(members);
        Collections.swap(reordered, 0, members.indexOf(member));
        return new Configuration(reordered, writeQuorum);
    }

    /** Returns the members except this one. */
    public List<Member> without(Member member) {
        return members.stream().filter(other -> !other.equals(member)).toList();
    }

    /** Returns the members that the other configuration lacks. */
    public List<Member> without(Configuration other) {
        return members.stream().filter(member -> !other.contains(member)).toList();
    }

    /** Returns the member on that worker, regardless of its disk. */
    public Optional<Member> memberOf(String worker) {
        return members.stream().filter(member -> member.worker().equals(worker)).findFirst();
    }
}
