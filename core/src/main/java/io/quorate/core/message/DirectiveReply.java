package io.quorate.core.message;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;

/** A worker's answer to an order. */
public sealed interface DirectiveReply {
    int partition();

    /** The worker that answers, with its disk. */
    Member from();

    /**
     * The replica is fenced at {@code term}.
     *
     * @param term the term of the order, which is on disk
     * @param incarnation of the worker that answers
     * @param last the end of its log on disk
     */
    record Fenced(int partition, long term, Member from, long incarnation, LogPosition last)
            implements DirectiveReply {}

    /**
     * The leader has given up its lease, even if its fence still waits for the disk.
     *
     * @param term the greatest term whose lease is given up
     */
    record LeaseReleased(int partition, long term, Member from) implements DirectiveReply {}

    /**
     * The order's term is older than the replica's.
     *
     * @param term the replica's term
     */
    record TermTooOld(int partition, long term, Member from) implements DirectiveReply {}

    /** The worker holds no replica of the partition. */
    record NotHeld(int partition, Member from) implements DirectiveReply {}
}
