package io.quorate.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.client.transaction.TransactionResult;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A view of a client in which values are objects; see {@link QuorateClient#typed}. Thread-safe.
 *
 * @param <T> the type of the objects
 */
public final class TypedClient<T> {
    private final QuorateClient client;
    private final Codec<T> codec;

    TypedClient(QuorateClient client, Codec<T> codec) {
        this.client = client;
        this.codec = codec;
    }

    /**
     * Reads the latest value of the key; empty if the key does not exist.
     *
     * @throws QuorateException if the read failed
     */
    public Optional<T> get(String key) {
        return client.get(key).orThrow().map(found -> codec.decode(found.value()));
    }

    /** Stores an object unconditionally and without a TTL. */
    public WriteResult put(String key, T object) {
        return client.put(Bytes.utf8(key), codec.encode(object));
    }

    /** Stores an object unconditionally, with a TTL of 1 ms to 100 years. */
    public WriteResult put(String key, T object, Duration timeToLive) {
        return client.write(
                new Command.Put(Bytes.utf8(key), codec.encode(object), Condition.ALWAYS, Lifetime.of(timeToLive)));
    }

    /** As {@link QuorateClient#update}. */
    public TransactionResult<T> update(String key, Function<Optional<T>, T> function) {
        return client.transact(tx -> tx.update(key, codec, function));
    }

    /**
     * Lists the keys with a prefix and their objects, like {@link QuorateClient#list}. The stream throws {@link
     * ListingEndedException} if a page cannot be fetched.
     */
    public Stream<Map.Entry<Bytes, T>> list(String prefix) {
        return client.list(ListOptions.of(prefix).withValues()).stream()
                .map(each -> Map.entry(each.key(), codec.decode(each.value().orElseThrow())));
    }
}
