package io.quorate.client.http;

/** Sends one request to one node, and waits for the reply. Thread-safe. */
public interface Transport extends AutoCloseable {
    /**
     * Sends a request.
     *
     * @param timeoutMillis the timeout of the whole exchange, at least 1
     * @param maxBodyBytes the size limit of the response body
     * @return {@link WireReply.NotSent} only if the request definitely did not reach the server
     * @throws InterruptedException if the thread is interrupted; the request may have been received
     */
    WireReply send(Address address, WireRequest request, long timeoutMillis, int maxBodyBytes)
            throws InterruptedException;

    /** Closes all connections. Requests in flight return {@link WireReply.Lost}. */
    @Override
    void close();
}
