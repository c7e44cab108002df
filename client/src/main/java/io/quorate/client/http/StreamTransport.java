package io.quorate.client.http;

/** Opens streaming responses. Thread-safe. */
public interface StreamTransport {
    sealed interface OpenResult {
        /** The stream is open. */
        record Lines(LineStream lines) implements OpenResult {}

        /** The server sent an error response, or none. */
        record Failed(WireReply reply) implements OpenResult {}
    }

    /**
     * Sends a request and waits for the response headers.
     *
     * @param timeoutMillis at least 1
     * @param maxBodyBytes the size limit of a response with a status other than 200
     */
    OpenResult open(Address address, WireRequest request, long timeoutMillis, int maxBodyBytes, int maxLineBytes)
            throws InterruptedException;
}
