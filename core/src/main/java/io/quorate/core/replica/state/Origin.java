package io.quorate.core.replica.state;

/** Where a client's request came from, and so where its answer goes. */
public sealed interface Origin {
    /** Nobody waits for an answer. */
    Origin NONE = new Local(Long.MIN_VALUE, "");

    /** The authenticated user who sent the request; empty for an anonymous client. */
    String user();

    /** This worker took the request from a client. */
    record Local(long requestId, String user) implements Origin {}

    /** Another worker forwarded the request. */
    record Remote(String worker, long requestId, String user) implements Origin {}
}
