package io.quorate.http.exchange;

import io.netty.buffer.Unpooled;
import io.quorate.api.Bytes;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.internal.buffer.BufferInternal;

/** A streaming response with backpressure. Confined to the event loop. */
public final class ResponseStream {
    static final int MAX_UNSENT_BYTES = 256 << 10;

    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final ClientConnection connection;
    private Runnable onDrain = () -> {};
    private long unsentBytes;

    ResponseStream(HttpServerRequest request, ClientConnection connection) {
        this.request = request;
        this.response = request.response();
        this.connection = connection;
    }

    /** Sends a chunk. A client that does not read it within the write timeout is disconnected. */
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

    /** Whether the writer must pause until {@link #onDrain} fires. */
    public boolean isFull() {
        return unsentBytes > MAX_UNSENT_BYTES;
    }

    /** Runs the step whenever the stream stops being full. */
    public void onDrain(Runnable step) {
        onDrain = step;
    }

    public void onClose(Runnable step) {
        response.closeHandler(_ -> step.run());
        response.exceptionHandler(_ -> step.run());
    }

    boolean isOpen() {
        return !response.ended() && !response.closed();
    }

    /** Closes the connection mid-response, so that the client can detect the truncation. */
    public void abort() {
        if (isOpen()) {
            request.connection().close();
        }
    }

    /** Ends the response. HTTP/1.0 has no chunking, so there the connection is closed as well. */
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
