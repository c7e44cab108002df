package io.quorate.acceptance.fuzz;

/**
 * The pipelined requests of one connection.
 *
 * @param number determines the contents, together with the seed of the run
 * @param target the index of the node that receives them
 * @param requests the number of requests
 */
@SuppressWarnings("ArrayRecordComponent")
record Burst(long number, RequestKind kind, int target, int requests, byte[] bytes, Ending ending) {
    /** How the connection is closed. */
    enum Ending {
        /** The last request has {@code Connection: close}. */
        CONNECTION_CLOSE,
        /** The request boundaries are ambiguous, so the client closes after a short idle time. */
        IDLE_TIMEOUT,
        /** The client resets the connection without waiting for a response. */
        RESET
    }
}
