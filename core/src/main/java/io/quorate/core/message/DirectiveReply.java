package io.quorate.core.message;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;

/** A worker's reply to a {@link Directive}. */
public sealed interface DirectiveReply {
    int partition();

    Member from();

    /**
     * The replica is fenced at {@code term}, which is now durable.
     *
     * @param last the replica's last durable log position
     */
    record Fenced(int partition, long term, Member from, long incarnation, LogPosition last)
            implements DirectiveReply {}

    /** The leader has released its leases up to {@code term}, even if the fence is not yet durable. */
    record LeaseReleased(int partition, long term, Member from) implements DirectiveReply {}

    /** The directive's term is older than the replica's, which is {@code term}. */
    record TermTooOld(int partition, long term, Member from) implements DirectiveReply {}

    /** The worker holds no replica of the partition. */
    record NotHeld(int partition, Member from) implements DirectiveReply {}
}
