package io.quorate.http.exchange;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.collection.BytePacker;
import io.quorate.http.message.ProblemException;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Buffers one request body up to a size limit. After a rejection, the rest of the body is discarded as it arrives. */
final class BodyReader {
    private static final int PIECE_BYTES = 256 << 10;
    private static final int MAX_JOINED_ON_LOOP_BYTES = 8 << 20;

    private final Exchange exchange;
    private final int limitBytes;
    private final Supplier<ProblemException> tooLarge;
    private final Consumer<Bytes> callback;

    private @Nullable Buffer received;

    /** The bytes before {@link #received}. A buffer that kept growing would be copied again and again. */
    private final List<Bytes> pieces = new ArrayList<>();

    private long declaredBytes;
    private int reservedBytes;
    private boolean aborted;

    BodyReader(Exchange exchange, int limitBytes, Supplier<ProblemException> tooLarge, Consumer<Bytes> callback) {
        this.exchange = exchange;
        this.limitBytes = limitBytes;
        this.tooLarge = tooLarge;
        this.callback = callback;
    }

    void start() {
        declaredBytes = exchange.declaredBodyBytes();
        if (declaredBytes > limitBytes) {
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
        } else if (!exchange.connection().receiving(reservedBytes + chunk.length(), declaredBytes)) {
            reject(ProblemException.of(
                    Problem.OVERLOADED,
                    "The requests and responses of this node's clients exceed CLIENT_MEMORY. The request was"
                            + " not applied; retry it."));
        } else {
            reservedBytes += chunk.length();
            received = received == null ? chunk : received.appendBuffer(chunk);
            if (received.length() >= PIECE_BYTES) {
                pieces.add(take());
            }
        }
    }

    private void end() {
        if (aborted) {
            return;
        }
        if (pieces.isEmpty()) {
            deliver(take());
            return;
        }
        pieces.add(take());
        if (reservedBytes <= MAX_JOINED_ON_LOOP_BYTES) {
            deliver(BytePacker.join(pieces));
        } else {
            List<Bytes> all = List.copyOf(pieces);
            exchange.offload(() -> BytePacker.join(all), this::release, this::deliver);
        }
    }

    private Bytes take() {
        Bytes taken = received == null ? Bytes.EMPTY : Bytes.wrap(received.getBytes());
        received = null;
        return taken;
    }

    private void deliver(Bytes body) {
        pieces.clear();
        release();
        callback.accept(body);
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
            pieces.clear();
        }
    }
}
