package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.server.redis.WorkerRedis;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks another worker for the position behind one of its SCAN cursors. */
public interface PositionSource {
    /**
     * Asks it; answers once, on the event loop.
     *
     * @param httpAddress of the worker that keeps it
     * @param cursor as it came from the client, more than 0
     */
    void fetch(String httpAddress, long cursor, Consumer<Result> callback);

    /** The outcome of the question. */
    sealed interface Result {
        /** The position as {@link WorkerRedis#position} has it; empty when it is not kept any more. */
        record Known(Optional<Bytes> position) implements Result {}

        /** Nobody answered. */
        record NotReached() implements Result {}
    }
}
