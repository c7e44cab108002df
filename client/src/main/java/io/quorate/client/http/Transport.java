package io.quorate.client.http;

/** Sends one request to one process and waits for what comes of it; thread-safe. */
public interface Transport extends AutoCloseable {
    /**
     * Sends a request.
     *
     * @param timeoutMillis how long the whole exchange may take, at least 1
     * @param maxBodyBytes the longest body of an answer that is taken
     * @return {@link WireReply.NotSent} only when the request surely reached nobody
     * @throws InterruptedException when the thread is interrupted; the request may have been received then
     */
    WireReply send(Address address, WireRequest request, long timeoutMillis, int maxBodyBytes)
            throws InterruptedException;

    /** Closes all connections; what is under way comes to {@link WireReply.Lost}. */
    @Override
    void close();
}
