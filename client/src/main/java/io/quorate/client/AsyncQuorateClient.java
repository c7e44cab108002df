package io.quorate.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.Value;
import io.quorate.client.call.CallRunner;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.stream.ClientWatches;
import io.quorate.client.stream.ListingSubscription;
import io.quorate.client.stream.PagedListing;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/**
 * The calls of a {@link QuorateClient} with futures; each method is described there.
 *
 * <pre>{@code
 * client.async()
 *         .add(Bytes.utf8("visits"), 1)
 *         .thenAccept(result -> show(result));
 * }</pre>
 *
 * <p>A method returns at once. Its future is completed on a thread of the client's own, which may block, and never
 * exceptionally but for a bug. Beyond the client's calls under way a call is not sent: its result is {@code overloaded}.
 * Cancelling a future does not take back what was sent.
 *
 * <p>Thread-safe. It ends with the client that it belongs to.
 */
public final class AsyncQuorateClient {
    private final CallRunner runner;
    private final ClientWatches watches;

    AsyncQuorateClient(CallRunner runner, ClientWatches watches) {
        this.runner = runner;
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
        return runner.callAsync(ClientCalls.read(key, options));
    }

    /** As {@link QuorateClient#put}. */
    public CompletableFuture<WriteResult> put(Bytes key, Value value) {
        return write(new Command.Put(key, value));
    }

    /** As {@link QuorateClient#delete}. */
    public CompletableFuture<WriteResult> delete(Bytes key) {
        return write(new Command.Delete(key));
    }

    /** As {@link QuorateClient#add}. */
    public CompletableFuture<WriteResult> add(Bytes key, long amount) {
        return write(new Command.Add(key, amount));
    }

    /** As {@link QuorateClient#expire}. */
    public CompletableFuture<WriteResult> expire(Bytes key, Duration timeToLive) {
        return write(ClientCalls.expire(key, timeToLive));
    }

    /** As {@link QuorateClient#persist}. */
    public CompletableFuture<WriteResult> persist(Bytes key) {
        return write(ClientCalls.persist(key));
    }

    /** As {@link QuorateClient#write(Command)}. */
    public CompletableFuture<WriteResult> write(Command command) {
        return runner.callAsync(ClientCalls.write(command));
    }

    /** As {@link QuorateClient#write(Command, WriteOptions)}. */
    public CompletableFuture<WriteResult> write(Command command, WriteOptions options) {
        return runner.callAsync(ClientCalls.write(command, options));
    }

    /** As {@link QuorateClient#write(Command, String)}. */
    public CompletableFuture<WriteResult> write(Command command, String idempotencyKey) {
        return runner.callAsync(ClientCalls.write(command, idempotencyKey));
    }

    /** As {@link QuorateClient#write(Command, WriteResult.Unknown)}. */
    public CompletableFuture<WriteResult> write(Command command, WriteResult.Unknown earlier) {
        return runner.callAsync(ClientCalls.write(command, earlier));
    }

    /** As {@link QuorateClient#batch(List)}. */
    public CompletableFuture<List<BatchItemResult>> batch(List<BatchItem> items) {
        return runner.callAsync(ClientCalls.batch(items));
    }

    /** As {@link QuorateClient#batch(List, String)}. */
    public CompletableFuture<List<BatchItemResult>> batch(List<BatchItem> items, String idempotencyKey) {
        return runner.callAsync(ClientCalls.batch(items, idempotencyKey));
    }

    /** As {@link QuorateClient#atomicBatch(List)}. */
    public CompletableFuture<AtomicResult> atomicBatch(List<Command> commands) {
        return atomicBatch(commands, WriteOptions.usual());
    }

    /** As {@link QuorateClient#atomicBatch(List, String)}. */
    public CompletableFuture<AtomicResult> atomicBatch(List<Command> commands, String idempotencyKey) {
        return atomicBatch(commands, WriteOptions.usual().named(idempotencyKey));
    }

    /** As {@link QuorateClient#atomicBatch(List, WriteOptions)}. */
    public CompletableFuture<AtomicResult> atomicBatch(List<Command> commands, WriteOptions options) {
        return runner.callAsync(ClientCalls.atomicBatch(commands, options));
    }

    /** As {@link QuorateClient#atomicBatch(List, AtomicResult.Unknown)}. */
    public CompletableFuture<AtomicResult> atomicBatch(List<Command> commands, AtomicResult.Unknown earlier) {
        return runner.callAsync(ClientCalls.atomicBatch(commands, earlier));
    }

    /**
     * As {@link QuorateClient#list}, for each subscriber anew. A page is fetched when a key of it is asked for, and kept
     * until all of it was; nothing is open meanwhile. {@code onComplete} means that all keys were told. A subscriber is told
     * {@code onError} with a {@link ListingEndedException} when a page is not served, with an {@link IllegalStateException}
     * when it asks for keys of a closed client, and nothing more once it has cancelled; it may block.
     */
    public Flow.Publisher<ListedKey> list(ListOptions options) {
        runner.requireOpen();
        return subscriber -> ListingSubscription.start(
                new PagedListing(options, page -> runner.call(ClientCalls.page(page))), subscriber, runner.executor());
    }

    /** As {@link QuorateClient#page}. */
    public CompletableFuture<PageResult> page(ListOptions options) {
        return runner.callAsync(ClientCalls.page(options));
    }

    /** As {@link QuorateClient#count}. */
    public CompletableFuture<CountResult> count(Bytes prefix) {
        return runner.callAsync(ClientCalls.count(prefix));
    }

    /**
     * As {@link QuorateClient#watch}, for each subscriber anew. No more is read than is asked for, but for what one
     * connection buffers. A subscriber is told {@code onError} with a {@link WatchEndedException} when the watch cannot go
     * on, {@code onComplete} when the client is closed, and nothing more once it has cancelled; it may block.
     */
    public Flow.Publisher<WatchEvent> watch(WatchOptions options) {
        runner.requireOpen();
        return watches.publisher(options);
    }
}
