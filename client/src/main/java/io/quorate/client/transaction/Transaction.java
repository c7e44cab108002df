package io.quorate.client.transaction;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.client.Codec;
import java.util.Optional;
import java.util.function.Function;

/**
 * One attempt of a transaction. Reads go to the cluster, and writes are buffered until the function returns. A key is
 * fetched at most once, and a read sees the transaction's own writes.
 *
 * <p>A transaction may use {@value io.quorate.api.WriteRequest#MAX_COMMANDS} keys. Using more, or using it after its
 * function has returned, throws {@link IllegalStateException}. A read that fails throws {@link
 * io.quorate.client.QuorateException}, and the transaction ends as {@link TransactionResult.NotApplied} even if the
 * function catches that. Not thread-safe.
 */
public interface Transaction {
    /** Reads a key; empty if it does not exist. The transaction commits only if the key is still unchanged. */
    Optional<Value> get(Bytes key);

    /** Reads a key as text. */
    default Optional<String> get(String key) {
        return get(key, Codec.TEXT);
    }

    /** Reads a key as an object. */
    default <T> Optional<T> get(String key, Codec<T> codec) {
        return get(Bytes.utf8(key)).map(codec::decode);
    }

    /**
     * Writes a key.
     *
     * @param lifetime {@link Lifetime#FOREVER}, or a TTL that starts at the commit
     */
    void put(Bytes key, Value value, Lifetime lifetime);

    /** Writes text, without a TTL. */
    default void put(String key, String text) {
        put(key, Codec.TEXT, text);
    }

    /** Writes an object, without a TTL. */
    default <T> void put(String key, Codec<T> codec, T object) {
        put(Bytes.utf8(key), codec.encode(object), Lifetime.FOREVER);
    }

    /** Reads a key, and writes and returns the result of the function. The key keeps its remaining TTL. */
    <T> T update(String key, Codec<T> codec, Function<Optional<T>, T> function);

    /** Deletes a key if it exists. */
    void delete(Bytes key);

    /** Deletes a key if it exists. */
    default void delete(String key) {
        delete(Bytes.utf8(key));
    }
}
