package io.quorate.core.replica.response;

import io.quorate.api.Outcome;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ForwardedReply;

/** Receives the responses to client requests. */
public interface Responder {
    /**
     * The suffix of errors for a missing leader or quorum. Only the controllers know why a partition is unavailable.
     */
    String SEE_STATUS = "; if this persists, 'quorate status' shows the cause and what to do";

    void respond(Origin origin, ClientReply response);

    /** Rejects a request that was never appended, and returns it, so that it can be retried on the leader. */
    void notLeader(Origin origin, long term);

    /** See {@link ForwardedReply.Busy}. */
    void busy(Origin origin, boolean isRunning);

    default void written(Origin origin, Outcome outcome) {
        respond(origin, new ClientReply.Written(outcome));
    }
}
