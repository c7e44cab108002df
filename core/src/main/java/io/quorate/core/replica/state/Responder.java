package io.quorate.core.replica.state;

import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.core.message.ClientReply;

/** Receives the answers to clients' requests. */
public interface Responder {
    /** Ends a refusal for lack of a leader or a quorum. Only the controllers know why a partition is unavailable. */
    String SEE_STATUS = "; if this persists, 'quorate status' shows the cause and what to do";

    void respond(Origin origin, ClientReply answer);

    /** The replica does not lead, and the request is in no log. */
    void notLeader(Origin origin, long term);

    default void written(Origin origin, Outcome outcome) {
        respond(origin, new ClientReply.Written(outcome));
    }

    default void read(Origin origin, ReadOutcome outcome) {
        respond(origin, new ClientReply.Read(outcome));
    }
}
