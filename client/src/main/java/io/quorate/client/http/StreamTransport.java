package io.quorate.client.http;

/** Asks one process for an answer that arrives line by line; thread-safe. */
public interface StreamTransport {
    /** What opening a stream came to. */
    sealed interface OpenResult {
        /** The answer arrives line by line until it is closed. */
        record Lines(LineStream lines) implements OpenResult {}

        /** There is a whole answer instead, or none. */
        record Failed(WireReply reply) implements OpenResult {}
    }

    /**
     * Sends a request and waits for the head of the answer.
     *
     * @param timeoutMillis how long that may take, at least 1
     * @param maxBodyBytes the longest body of an answer with another status than 200
     * @param maxLineBytes the longest line
     */
    OpenResult open(Address address, WireRequest request, long timeoutMillis, int maxBodyBytes, int maxLineBytes)
            throws InterruptedException;
}
