package io.quorate.server.http.exchange;

import io.netty.buffer.Unpooled;
import io.quorate.api.Bytes;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.internal.buffer.BufferInternal;

/** An answer that goes on for as long as its client listens; used on the event loop alone. */
public final class ResponseStream {
    /** When more bytes than this wait for the client to accept them, no more are to be written. */
    static final int MAX_UNSENT_BYTES = 256 << 10;

    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final ClientConnection connection;
    private Runnable onDrain = () -> {};
    private long unsentBytes;

    /** @param request whose answer's head is written with the first bytes */
    ResponseStream(HttpServerRequest request, ClientConnection connection) {
        this.request = request;
        this.response = request.response();
        this.connection = connection;
    }

    /** Sends further bytes. A client that does not accept them in time is cut off. */
    public void write(Bytes bytes) {
        if (!isOpen()) {
            return;
        }
        Future<Void> written = response.write(BufferInternal.buffer(Unpooled.wrappedBuffer(bytes.asBuffer())));
        connection.awaitDrain(written, bytes.length());
        if (!written.isComplete()) {
            unsentBytes += bytes.length();
            written.onComplete(_ -> drained(bytes.length()));
        }
    }

    private void drained(int bytes) {
        boolean wasFull = isFull();
        unsentBytes -= bytes;
        if (wasFull && !isFull() && isOpen()) {
            onDrain.run();
        }
    }

    /** Whether the client is behind, so that nothing is to be written until {@link #onDrain}. */
    public boolean isFull() {
        return unsentBytes > MAX_UNSENT_BYTES;
    }

    /** Runs the step whenever the client, who was behind, has accepted enough. */
    public void onDrain(Runnable step) {
        onDrain = step;
    }

    /** Runs the step when the client is gone. */
    public void onClose(Runnable step) {
        response.closeHandler(_ -> step.run());
        response.exceptionHandler(_ -> step.run());
    }

    boolean isOpen() {
        return !response.ended() && !response.closed();
    }

    /** Ends the connection in the middle of the answer, so that the client sees that something is missing. */
    public void abort() {
        if (isOpen()) {
            request.connection().close();
        }
    }

    /** Ends the answer; a client of HTTP/1.0 sees the end only in that of the connection. */
    public void end() {
        if (!isOpen()) {
            return;
        }
        Future<Void> ended = response.end();
        connection.awaitDrain(ended, 0);
        if (request.version() == HttpVersion.HTTP_1_0) {
            ended.onComplete(_ -> request.connection().close());
        }
    }
}
