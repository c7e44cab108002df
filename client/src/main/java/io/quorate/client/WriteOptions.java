package io.quorate.client;

import io.quorate.api.WriteRequest;
import java.util.Optional;

/**
 * The options of a write.
 *
 * <pre>{@code
 * WriteResult onAllDisks = client.write(new Command.Put(key, value), WriteOptions.defaults().onAllReplicas());
 * WriteResult explained = client.write(new Command.Put(key, value), WriteOptions.defaults().explained());
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 *
 * @param idempotencyKey 1 to 255 printable ASCII characters; if empty, the client makes the write idempotent itself
 * @param acks the number of replicas that must have the write on disk before the response, from the write quorum to the
 *     replication factor. {@link WriteRequest#ALL} means all replicas, and {@link WriteRequest#AS_THE_CLUSTER} the
 *     write quorum. If fewer replicas acknowledge in time, the write is still applied, and {@link
 *     WriteResult.Applied#copies} reports how many did
 * @param explain whether to return a timeline in {@link WriteResult.Applied#explanation}
 */
public record WriteOptions(Optional<String> idempotencyKey, int acks, boolean explain) {
    /** @throws IllegalArgumentException if {@code acks} is negative */
    public WriteOptions {
        if (acks < 0) {
            throw new IllegalArgumentException("acks must not be negative, but is " + acks);
        }
    }

    /** Returns the defaults: the write quorum, no idempotency key from the caller, and no explanation. */
    public static WriteOptions defaults() {
        return new WriteOptions(Optional.empty(), WriteRequest.AS_THE_CLUSTER, false);
    }

    /** Returns a copy with this idempotency key. */
    public WriteOptions idempotencyKey(String key) {
        return new WriteOptions(Optional.of(key), acks, explain);
    }

    /** Returns a copy that waits until this many replicas have the write on disk. */
    public WriteOptions onReplicas(int replicas) {
        return new WriteOptions(idempotencyKey, replicas, explain);
    }

    /** Returns a copy that waits until all replicas have the write on disk. */
    public WriteOptions onAllReplicas() {
        return onReplicas(WriteRequest.ALL);
    }

    /** Returns a copy that requests a timeline of the write. */
    public WriteOptions explained() {
        return new WriteOptions(idempotencyKey, acks, true);
    }
}
