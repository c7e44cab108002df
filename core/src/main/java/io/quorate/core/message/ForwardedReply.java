package io.quorate.core.message;

/** The reply to a {@link ForwardedRequest}. */
public sealed interface ForwardedReply {
    long requestId();

    record Replied(long requestId, ClientReply reply) implements ForwardedReply {}

    /**
     * The worker is not the partition's leader and has not appended the request to any log.
     *
     * @param term the highest term known to the worker
     */
    record NotLeader(long requestId, long term) implements ForwardedReply {}

    /**
     * A long request is making progress, and this request is that one or waits for it.
     *
     * @param isRunning true if it is the long one. Any other is in no log, and must be sent again
     */
    record Busy(long requestId, boolean isRunning) implements ForwardedReply {}
}
