package io.quorate.client;

import io.quorate.api.ReadOutcome.Served;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import java.time.Duration;
import java.util.Optional;

/**
 * The result of a read.
 *
 * <pre>{@code
 * String name = switch (client.get(Bytes.utf8("name"))) {
 *     case ReadResult.Found found -> found.value().bytes().asUtf8().orElse("(binary)");
 *     case ReadResult.Missing missing -> "(none)";
 *     case ReadResult.NotServed(Refusal why) -> throw new IllegalStateException(why.detail());
 * };
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public sealed interface ReadResult extends BatchItemResult {
    /**
     * Returns this result if the key exists, and empty if it does not.
     *
     * @throws QuorateException if the request failed
     */
    default Optional<Found> orThrow() {
        if (this instanceof NotServed failed) {
            throw new QuorateException(failed.why());
        }
        return this instanceof Found found ? Optional.of(found) : Optional.empty();
    }

    /**
     * Returns the value as text; empty if the key does not exist.
     *
     * @throws QuorateException if the request failed
     * @throws IllegalArgumentException if the value is not UTF-8
     */
    default Optional<String> text() {
        return orThrow().map(found -> Codec.TEXT.decode(found.value()));
    }

    /**
     * The key exists.
     *
     * @param value the bytes and their content type
     * @param revision the key's revision
     * @param timeToLive the remaining TTL, at least 1 ms; empty if the key does not expire. It is measured when the
     *     response is sent or, in a batch, by the local clock when the response arrives
     * @param served the replica that served the read; its worker and role are empty in a batch
     */
    record Found(Value value, Revision revision, Optional<Duration> timeToLive, Served served) implements ReadResult {}

    /** The key does not exist. */
    record Missing(Served served) implements ReadResult {}

    /**
     * The read failed or timed out. It is always safe to retry.
     *
     * @param why the most recent error
     */
    record NotServed(Refusal why) implements ReadResult {}
}
