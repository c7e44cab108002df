package io.quorate.core.message;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import java.util.List;

/** A controller's order to a worker about one partition. Every order may be repeated. */
public sealed interface Directive {
    int partition();

    /**
     * Create an empty replica unless there is one.
     *
     * @param term the current term, persisted as the replica's floor
     * @param disk the worker and its disk; on any other disk the order is ignored
     */
    record Create(int partition, long term, Member disk) implements Directive {}

    /** Delete the replica, unless its term is greater than {@code term}. Its term is kept. */
    record Drop(int partition, long term) implements Directive {}

    /**
     * Persist the term, and stop leading, acknowledging, granting and serving in older ones. Wait until the lease that
     * was granted has run out, then answer with the end of the log on disk.
     *
     * @param releasedTerm the leaders of terms up to this one have given up their leases, which need not be waited for;
     *     0 for none
     */
    record Fence(int partition, long term, long releasedTerm) implements Directive {}

    /**
     * Lead the partition. The order is accepted once, by the named incarnation, and only while the replica's term is
     * exactly {@code term}.
     *
     * @param learners the replicas to feed besides the members
     */
    record Lead(int partition, long term, Configuration configuration, List<Member> learners, long incarnation)
            implements Directive {
        public Lead {
            learners = List.copyOf(learners);
        }
    }

    /** Feed exactly these learners, if the worker leads the partition in exactly this term. */
    record SetLearners(int partition, long term, List<Member> learners) implements Directive {
        public SetLearners {
            learners = List.copyOf(learners);
        }
    }
}
