package io.quorate.core.message;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import java.util.List;

/** A controller's instruction to a worker about one partition. Directives are idempotent. */
public sealed interface Directive {
    int partition();

    /**
     * Create an empty replica unless one exists.
     *
     * @param term the current term, persisted as the replica's minimum term
     * @param disk the intended member; a worker with another disk ignores the directive
     */
    record Create(int partition, long term, Member disk) implements Directive {}

    /** Delete the replica, unless its term is higher than {@code term}. Its term is retained. */
    record Drop(int partition, long term) implements Directive {}

    /**
     * Persist the term, and stop leading, acknowledging, granting leases and serving in older terms. Wait until any
     * granted lease has expired, then reply with the last durable log position.
     *
     * @param releasedTerm leaders of terms up to this one have released their leases, so no wait is needed; 0 if none
     */
    record Fence(int partition, long term, long releasedTerm) implements Directive {}

    /**
     * Become the leader. The directive is accepted only once, only by the given incarnation, and only while the
     * replica's term is exactly {@code term}.
     *
     * @param learners the replicas to replicate to in addition to the members
     */
    record Lead(int partition, long term, Configuration configuration, List<Member> learners, long incarnation)
            implements Directive {}

    /** Replicate to exactly these learners, if the worker is the leader in exactly this term. */
    record SetLearners(int partition, long term, List<Member> learners) implements Directive {}
}
