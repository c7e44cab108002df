package io.quorate.core.message;

/** The answer to a forwarded request. */
public sealed interface ForwardedReply {
    /** The request's ticket at the worker that forwarded it. */
    long requestId();

    /** The leader's answer. */
    record Replied(long requestId, ClientReply reply) implements ForwardedReply {}

    /**
     * The worker does not lead the partition, and the request is in no log.
     *
     * @param term the greatest term that the worker knows
     */
    record NotLeader(long requestId, long term) implements ForwardedReply {}
}
