package io.quorate.server.http.exchange;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.vertx.core.buffer.Buffer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Buffers one request body up to a size limit. After a rejection, the rest of the body is discarded as it arrives. */
final class BodyReader {
    private final Exchange exchange;
    private final int limitBytes;
    private final Supplier<ProblemException> tooLarge;
    private final Consumer<Bytes> callback;

    private @Nullable Buffer received;
    private int reservedBytes;
    private boolean aborted;

    BodyReader(Exchange exchange, int limitBytes, Supplier<ProblemException> tooLarge, Consumer<Bytes> callback) {
        this.exchange = exchange;
        this.limitBytes = limitBytes;
        this.tooLarge = tooLarge;
        this.callback = callback;
    }

    void start() {
        if (exchange.declaredBodyBytes() > limitBytes) {
            exchange.reject(tooLarge.get());
            return;
        }
        exchange.receive(this::add, this::end, this::abort);
    }

    private void add(Buffer chunk) {
        if (aborted) {
            return;
        }
        if (reservedBytes + chunk.length() > limitBytes) {
            reject(tooLarge.get());
        } else if (!exchange.connection().receiving(reservedBytes + chunk.length())) {
            reject(
                    ProblemException.of(
                            Problem.OVERLOADED,
                            "The requests and responses of this node's clients exceed CLIENT_MEMORY. The request was not applied; retry it."));
        } else {
            reservedBytes += chunk.length();
            received = received == null ? chunk : received.appendBuffer(chunk);
        }
    }

    private void end() {
        if (aborted) {
            return;
        }
        release();
        callback.accept(received == null ? Bytes.EMPTY : Bytes.wrap(received.getBytes()));
    }

    private void abort() {
        aborted = true;
        release();
    }

    private void reject(ProblemException rejection) {
        abort();
        exchange.reject(rejection);
    }

    private void release() {
        exchange.connection().received();
        reservedBytes = 0;
        if (aborted) {
            received = null;
        }
    }
}
