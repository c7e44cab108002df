package io.quorate.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Consistency;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.stream.ClientWatches;
import io.quorate.client.stream.DemandSubscription;
import io.quorate.client.stream.PagedListing;
import io.quorate.client.transaction.CommitResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/**
 * The asynchronous counterpart of {@link QuorateClient}, where each method is documented.
 *
 * <pre>{@code
 * client.async()
 *         .add("visits", 1)
 *         .thenAccept(result -> show(result));
 * }</pre>
 *
 * <p>Every method returns immediately. Its future is completed on one of the client's threads, which may block, and
 * completes exceptionally only because of a bug. A call beyond the limit of calls in flight is not sent, and its result
 * is {@code overloaded}. Cancelling a future does not undo a request that was sent.
 *
 * <p>Thread-safe. It is closed together with its {@code QuorateClient}.
 */
public final class AsyncQuorateClient {
    private final ClientCalls calls;
    private final ClientWatches watches;

    AsyncQuorateClient(ClientCalls calls, ClientWatches watches) {
        this.calls = calls;
        this.watches = watches;
    }

    /** As {@link QuorateClient#get(Bytes)}. */
    public CompletableFuture<ReadResult> get(Bytes key) {
        return get(key, Consistency.LINEARIZABLE);
    }

    /** As {@link QuorateClient#get(Bytes, Consistency)}. */
    public CompletableFuture<ReadResult> get(Bytes key, Consistency consistency) {
        return get(key, ReadOptions.of(consistency));
    }

    /** As {@link QuorateClient#get(Bytes, ReadOptions)}. */
    public CompletableFuture<ReadResult> get(Bytes key, ReadOptions options) {
        return calls.read(key, options).async();
    }

    /** As {@link #get(Bytes)}. */
    public CompletableFuture<ReadResult> get(String key) {
        return get(Bytes.utf8(key));
    }

    /** As {@link #get(Bytes, ReadOptions)}. */
    public CompletableFuture<ReadResult> get(String key, ReadOptions options) {
        return get(Bytes.utf8(key), options);
    }

    /** As {@link QuorateClient#put(Bytes, Value)}. */
    public CompletableFuture<WriteResult> put(Bytes key, Value value) {
        return write(new Command.Put(key, value));
    }

    /** Stores text unconditionally and without a TTL. */
    public CompletableFuture<WriteResult> put(String key, String text) {
        return put(Bytes.utf8(key), Value.json(text));
    }

    /** Stores text unconditionally, with a TTL of 1 ms to 100 years. */
    public CompletableFuture<WriteResult> put(String key, String text, Duration timeToLive) {
        return write(new Command.Put(Bytes.utf8(key), Value.json(text), Condition.ALWAYS, Lifetime.of(timeToLive)));
    }

    /** As {@link QuorateClient#delete(Bytes)}. */
    public CompletableFuture<WriteResult> delete(Bytes key) {
        return write(new Command.Delete(key));
    }

    /** As {@link #delete(Bytes)}. */
    public CompletableFuture<WriteResult> delete(String key) {
        return delete(Bytes.utf8(key));
    }

    /** As {@link QuorateClient#add(Bytes, long)}. */
    public CompletableFuture<WriteResult> add(Bytes key, long amount) {
        return write(new Command.Add(key, amount));
    }

    /** As {@link #add(Bytes, long)}. */
    public CompletableFuture<WriteResult> add(String key, long amount) {
        return add(Bytes.utf8(key), amount);
    }

    /** As {@link QuorateClient#expire(Bytes, Duration)}. */
    public CompletableFuture<WriteResult> expire(Bytes key, Duration timeToLive) {
        return write(ClientCalls.expire(key, timeToLive));
    }

    /** As {@link #expire(Bytes, Duration)}. */
    public CompletableFuture<WriteResult> expire(String key, Duration timeToLive) {
        return expire(Bytes.utf8(key), timeToLive);
    }

    /** As {@link QuorateClient#persist(Bytes)}. */
    public CompletableFuture<WriteResult> persist(Bytes key) {
        return write(ClientCalls.persist(key));
    }

    /** As {@link #persist(Bytes)}. */
    public CompletableFuture<WriteResult> persist(String key) {
        return persist(Bytes.utf8(key));
    }

    /** As {@link QuorateClient#write(Command)}. */
    public CompletableFuture<WriteResult> write(Command command) {
        return write(command, WriteOptions.defaults());
    }

    /** As {@link QuorateClient#write(Command, WriteOptions)}. */
    public CompletableFuture<WriteResult> write(Command command, WriteOptions options) {
        return calls.write(command, options).async();
    }

    /** As {@link QuorateClient#write(Command, String)}. */
    public CompletableFuture<WriteResult> write(Command command, String idempotencyKey) {
        return write(command, WriteOptions.defaults().idempotencyKey(idempotencyKey));
    }

    /** As {@link QuorateClient#write(Command, WriteResult.Unknown)}. */
    public CompletableFuture<WriteResult> write(Command command, WriteResult.Unknown earlier) {
        return calls.write(command, earlier).async();
    }

    /** As {@link QuorateClient#batch(List)}. */
    public CompletableFuture<List<BatchItemResult>> batch(List<BatchItem> items) {
        return batch(items, ClientCalls.randomKey());
    }

    /** As {@link QuorateClient#batch(List, String)}. */
    public CompletableFuture<List<BatchItemResult>> batch(List<BatchItem> items, String idempotencyKey) {
        return calls.batch(items, idempotencyKey).async();
    }

    /** As {@link QuorateClient#atomicBatch(List)}. */
    public CompletableFuture<AtomicResult> atomicBatch(List<Command> commands) {
        return atomicBatch(commands, WriteOptions.defaults());
    }

    /** As {@link QuorateClient#atomicBatch(List, String)}. */
    public CompletableFuture<AtomicResult> atomicBatch(List<Command> commands, String idempotencyKey) {
        return atomicBatch(commands, WriteOptions.defaults().idempotencyKey(idempotencyKey));
    }

    /** As {@link QuorateClient#atomicBatch(List, WriteOptions)}. */
    public CompletableFuture<AtomicResult> atomicBatch(List<Command> commands, WriteOptions options) {
        return calls.atomicBatch(commands, options).async();
    }

    /** As {@link QuorateClient#atomicBatch(List, AtomicResult.Unknown)}. */
    public CompletableFuture<AtomicResult> atomicBatch(List<Command> commands, AtomicResult.Unknown earlier) {
        return calls.atomicBatch(commands, earlier).async();
    }

    /** As {@link QuorateClient#commit(List)}. */
    public CompletableFuture<CommitResult> commit(List<Command> commands) {
        return commit(commands, WriteOptions.defaults());
    }

    /** As {@link QuorateClient#commit(List, WriteOptions)}. */
    public CompletableFuture<CommitResult> commit(List<Command> commands, WriteOptions options) {
        return calls.commit(commands, options).async();
    }

    /** As {@link QuorateClient#commit(List, CommitResult.Unknown)}. */
    public CompletableFuture<CommitResult> commit(List<Command> commands, CommitResult.Unknown earlier) {
        return calls.commit(commands, earlier).async();
    }

    /**
     * Like {@link QuorateClient#list}, with a separate listing for each subscriber. Pages are fetched on demand, one at
     * a time, and no connection is held between them. {@code onComplete} means that all keys were delivered. {@code
     * onError} receives a {@link ListingEndedException} if a page cannot be fetched, or an {@link
     * IllegalStateException} if the client is closed. Subscribers may block.
     */
    public Flow.Publisher<ListedKey> list(ListOptions options) {
        calls.runner().requireOpen();
        return DemandSubscription.publisher(
                onClose -> new PagedListing(options, page -> calls.page(page).run()),
                calls.runner().executor());
    }

    /** As {@link QuorateClient#page}. */
    public CompletableFuture<PageResult> page(ListOptions options) {
        return calls.page(options).async();
    }

    /** As {@link QuorateClient#elements}. */
    public CompletableFuture<ElementsResult> elements(Bytes key, Optional<String> cursor, int limit) {
        return calls.elements(key, cursor, limit, false).async();
    }

    /** As {@link QuorateClient#elementsWithTtls}. */
    public CompletableFuture<ElementsResult> elementsWithTtls(Bytes key, Optional<String> cursor, int limit) {
        return calls.elements(key, cursor, limit, true).async();
    }

    /** As {@link QuorateClient#count(Bytes)}. */
    public CompletableFuture<CountResult> count(Bytes prefix) {
        return calls.count(prefix).async();
    }

    /** As {@link #count(Bytes)}. */
    public CompletableFuture<CountResult> count(String prefix) {
        return count(Bytes.utf8(prefix));
    }

    /**
     * Like {@link QuorateClient#watch}, with a separate watch for each subscriber. Backpressure applies: no more is
     * read than was requested, apart from the connection's buffer. {@code onError} receives a {@link
     * WatchEndedException} if the watch cannot continue, and {@code onComplete} is called when the client is closed.
     * Subscribers may block.
     */
    public Flow.Publisher<WatchEvent> watch(WatchOptions options) {
        calls.runner().requireOpen();
        return DemandSubscription.publisher(
                onClose -> watches.start(calls.scope(), options, onClose),
                calls.runner().executor());
    }
}
