package io.quorate.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Consistency;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.call.BulkWriter;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.call.CollectionUpload;
import io.quorate.client.lock.DistributedLock;
import io.quorate.client.lock.Election;
import io.quorate.client.lock.Lease;
import io.quorate.client.protocol.Scope;
import io.quorate.client.protocol.Target;
import io.quorate.client.recipe.LeaseQueue;
import io.quorate.client.recipe.Transactions;
import io.quorate.client.stream.ClientWatches;
import io.quorate.client.transaction.CommitResult;
import io.quorate.client.transaction.Transaction;
import io.quorate.client.transaction.TransactionResult;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads, writes, lists and watches the keys of a cluster. The client routes each request to the leader of the key's
 * partition, and retries within its deadline whenever that is safe.
 *
 * <pre>{@code
 * try (QuorateClient client = QuorateClient.connect("http://127.0.0.1:8000")) {
 *     client.put("greeting", "hello").orThrow();
 *     Optional<String> greeting = client.get("greeting").text();
 * }
 * }</pre>
 *
 * <p>These methods block until there is a result or the deadline expires; {@link #async} returns futures instead.
 * Expected outcomes, including failures, are returned as values such as {@link ReadResult} and {@link WriteResult}.
 * Their {@code orThrow} methods turn a failure into a {@link QuorateException}. Other exceptions indicate programming
 * errors: {@link IllegalArgumentException} for an argument that the HTTP API cannot
 * express, and {@link IllegalStateException} for a closed client. Watches and listings, which have no single result,
 * fail with {@link WatchEndedException} and {@link ListingEndedException}. An interrupted call returns what is known so
 * far, and leaves the interrupt status set. A key has at most {@value io.quorate.api.Limits#MAX_KEY_BYTES} bytes;
 * a longer one yields an error result. A {@code String} key stands for its UTF-8 bytes.
 *
 * <p>A new client uses the cluster's {@linkplain #shardedDatabase sharded database}. Redis clients start in database 0, which
 * is another one in a cluster of {@code quorate serve}: their keys are then in {@code client.database(0)}.
 *
 * <p>Thread-safe. Share one client across the whole process.
 */
public final class QuorateClient implements AutoCloseable {
    private static final int DATABASES = 256;

    private final ClientCalls calls;
    private final ClientWatches watches;
    private final AsyncQuorateClient async;
    private final Deque<UUID> freeLeaseIds;

    QuorateClient(ClientCalls calls, ClientWatches watches, Deque<UUID> freeLeaseIds) {
        this.calls = calls;
        this.watches = watches;
        this.freeLeaseIds = freeLeaseIds;
        this.async = new AsyncQuorateClient(calls, watches);
    }

    /** Returns a builder for a new client. */
    public static QuorateClientBuilder builder() {
        return new QuorateClientBuilder();
    }

    /** Returns a client with the default settings; see {@link QuorateClientBuilder#address}. */
    public static QuorateClient connect(String address, String... moreAddresses) {
        QuorateClientBuilder builder = builder().address(address);
        List.of(moreAddresses).forEach(builder::address);
        return builder.build();
    }

    /**
     * Returns a view of this client whose reads, writes, listings, watches, transactions and locks are in a database. It shares
     * the connections and limits, and closing it does nothing. No request is sent. Its calls need a worker of release 0.7.0 or
     * later, and fail with {@code bad-request} if the cluster has none.
     *
     * @param number 0 to 255, as for SELECT in Redis
     * @throws IllegalArgumentException for any other number
     */
    public QuorateClient database(int number) {
        if (number < 0 || number >= DATABASES) {
            throw new IllegalArgumentException(
                    "a database has a number from 0 to " + (DATABASES - 1) + ", not " + number);
        }
        return view(new Scope(number, Optional.empty()));
    }

    /**
     * Returns a view like that of a {@link #database}, whose keys are those of all databases in a form that the codec defines. Its
     * batches and transactions may span databases. Its listings, counts and watches cover the whole cluster: they take only the
     * empty prefix, need the permission to read all databases, and order only the keys of each database. It has no locks, elections
     * or deletions by prefix.
     */
    public QuorateClient allDatabases(KeyCodec keys) {
        return view(new Scope(Target.DEFAULT_DATABASE, Optional.of(keys)));
    }

    private QuorateClient view(Scope scope) {
        return new QuorateClient(new ClientCalls(calls.runner(), scope), watches, freeLeaseIds);
    }

    /**
     * Asks the cluster for the number of the database that spans all partitions, which a new client uses. It needs no permission.
     *
     * @throws QuorateException if the request failed
     */
    public int shardedDatabase() {
        return calls.shardedDatabase();
    }

    /** Returns a view of this client that converts values with the codec. */
    public <T> TypedClient<T> typed(Codec<T> codec) {
        return new TypedClient<>(this, codec);
    }

    /** Returns the asynchronous view of this client. */
    public AsyncQuorateClient async() {
        return async;
    }

    /** Reads the latest value of the key. Fails with {@code bad-request} for a collection; see {@link #elements}. */
    public ReadResult get(Bytes key) {
        return get(key, Consistency.LINEARIZABLE);
    }

    /** Reads the key with the given consistency. */
    public ReadResult get(Bytes key, Consistency consistency) {
        return get(key, ReadOptions.of(consistency));
    }

    /**
     * Reads the key with the given options. A linearizable read goes to the leader. Weaker reads are spread round-robin
     * over the replicas, and a replica that is too far behind forwards them to the leader. {@link
     * io.quorate.api.ReadOutcome.Served} reports which replica responded, and with what consistency.
     */
    public ReadResult get(Bytes key, ReadOptions options) {
        return calls.read(key, options).run();
    }

    /** As {@link #get(Bytes)}. */
    public ReadResult get(String key) {
        return get(Bytes.utf8(key));
    }

    /** As {@link #get(Bytes, ReadOptions)}. */
    public ReadResult get(String key, ReadOptions options) {
        return get(Bytes.utf8(key), options);
    }

    /** Stores a value unconditionally and without a TTL. */
    public WriteResult put(Bytes key, Value value) {
        return write(new Command.Put(key, value));
    }

    /** Stores text unconditionally and without a TTL. */
    public WriteResult put(String key, String text) {
        return put(Bytes.utf8(key), Value.json(text));
    }

    /** Stores text unconditionally, with a TTL of 1 ms to 100 years. */
    public WriteResult put(String key, String text, Duration timeToLive) {
        return write(new Command.Put(Bytes.utf8(key), Value.json(text), Condition.ALWAYS, Lifetime.of(timeToLive)));
    }

    /** Deletes the key if it exists. */
    public WriteResult delete(Bytes key) {
        return write(new Command.Delete(key));
    }

    /** As {@link #delete(Bytes)}. */
    public WriteResult delete(String key) {
        return delete(Bytes.utf8(key));
    }

    /**
     * Atomically adds to the 64-bit integer stored at the key; a missing key counts as 0. Fails with {@code
     * not-an-integer} if the value is not such an integer, or the sum overflows.
     */
    public WriteResult add(Bytes key, long amount) {
        return write(new Command.Add(key, amount));
    }

    /** As {@link #add(Bytes, long)}. */
    public WriteResult add(String key, long amount) {
        return add(Bytes.utf8(key), amount);
    }

    /**
     * Sets the key's TTL. Fails with {@code key-not-found} if the key does not exist.
     *
     * @param timeToLive 1 ms to 100 years, truncated to milliseconds
     */
    public WriteResult expire(Bytes key, Duration timeToLive) {
        return write(ClientCalls.expire(key, timeToLive));
    }

    /** As {@link #expire(Bytes, Duration)}. */
    public WriteResult expire(String key, Duration timeToLive) {
        return expire(Bytes.utf8(key), timeToLive);
    }

    /** Removes the key's TTL. Fails with {@code key-not-found} if the key does not exist. */
    public WriteResult persist(Bytes key) {
        return write(ClientCalls.persist(key));
    }

    /** As {@link #persist(Bytes)}. */
    public WriteResult persist(String key) {
        return persist(Bytes.utf8(key));
    }

    /**
     * Runs a write command, which may have a condition or a TTL: {@code new Command.Put(key, value, new
     * Condition.Absent(), Lifetime.of(ttl))}. The client makes the write idempotent, so it is applied at most
     * once despite retries.
     *
     * @throws IllegalArgumentException for {@link Command.Replicate}, a {@code Lifetime} other than {@code Forever} and {@code
     *     For}, a JSON value that is not UTF-8, or a content type that is not printable ASCII or exceeds {@value
     *     io.quorate.api.Limits#MAX_CONTENT_TYPE_BYTES} characters
     */
    public WriteResult write(Command command) {
        return write(command, WriteOptions.defaults());
    }

    /**
     * Runs a write with options, such as more acknowledgements than the write quorum.
     *
     * @throws IllegalArgumentException as for {@link #write(Command, String)}
     */
    public WriteResult write(Command command, WriteOptions options) {
        return calls.write(command, options).run();
    }

    /**
     * Runs a write with the caller's idempotency key. Repeating it within ten minutes returns the original outcome and
     * changes nothing. {@link WriteResult.NotApplied} refers to this call only; to resolve an unknown outcome, use
     * {@link #write(Command, WriteResult.Unknown)}.
     *
     * @param idempotencyKey 1 to 255 printable ASCII characters; reusing it for a different write fails with {@code
     *     idempotency-reused}
     * @throws IllegalArgumentException for an invalid idempotency key, and as for {@link #write(Command)}
     */
    public WriteResult write(Command command, String idempotencyKey) {
        return write(command, WriteOptions.defaults().idempotencyKey(idempotencyKey));
    }

    /**
     * Resolves a write whose outcome is unknown, and applies it now if it was not applied before. The result covers the
     * earlier attempts too, so it is never {@link WriteResult.NotApplied}.
     *
     * @param command the same command as before
     * @throws IllegalArgumentException as for {@link #write(Command)}
     */
    public WriteResult write(Command command, WriteResult.Unknown earlier) {
        return calls.write(command, earlier).run();
    }

    /**
     * Runs several independent writes and reads in one request. They are unordered, and some may succeed while others
     * fail. The batch is retried until every item has a final result; each write has a random idempotency key, so it is
     * applied at most once.
     *
     * @param items 1 to {@value io.quorate.api.WriteRequest#MAX_COMMANDS} items. Reads beyond a total of 4 MiB fail
     *     with {@code value-too-large}; the request is limited to 8 MiB of JSON
     * @return the results, in the order of the items. An unknown outcome can be resolved with {@link #write(Command,
     *     WriteResult.Unknown)}
     * @throws IllegalArgumentException for an invalid number of items, and as for {@link #write(Command)}
     */
    public List<BatchItemResult> batch(List<BatchItem> items) {
        return batch(items, ClientCalls.randomKey());
    }

    /**
     * Runs a batch with the caller's idempotency key. Repeating the same items in the same order within ten minutes
     * returns the original outcomes.
     *
     * @param idempotencyKey 1 to 251 printable ASCII characters
     * @throws IllegalArgumentException for an invalid idempotency key, and as for {@link #batch(List)}
     */
    public List<BatchItemResult> batch(List<BatchItem> items, String idempotencyKey) {
        return calls.batch(items, idempotencyKey).run();
    }

    /**
     * Applies several commands of one partition in order, all or nothing. Each command sees the effects of the
     * preceding ones. Keys share a partition if they have the same hash tag, such as {@code {user7}/name} and {@code
     * {user7}/mail}; keys of different partitions fail with {@code bad-request}, and need {@link #commit(List)}. A client with
     * {@link QuorateClientBuilder#onlyTheseWorkers} cannot detect them: it applies the batch, and reports the revision
     * of the first key. The batch has a random idempotency key, so it is applied at most once.
     *
     * @param commands 1 to {@value io.quorate.api.WriteRequest#MAX_COMMANDS} commands, which change at most 2 MiB in
     *     total
     * @throws IllegalArgumentException for an invalid number of commands, and as for {@link #write(Command)}
     */
    public AtomicResult atomicBatch(List<Command> commands) {
        return atomicBatch(commands, WriteOptions.defaults());
    }

    /**
     * Runs an atomic batch with the caller's idempotency key. Repeating it within ten minutes returns the original
     * outcome.
     *
     * @param idempotencyKey 1 to 255 printable ASCII characters
     * @throws IllegalArgumentException for an invalid idempotency key, and as for {@link #atomicBatch(List)}
     */
    public AtomicResult atomicBatch(List<Command> commands, String idempotencyKey) {
        return atomicBatch(commands, WriteOptions.defaults().idempotencyKey(idempotencyKey));
    }

    /**
     * Runs an atomic batch with options.
     *
     * @throws IllegalArgumentException if the options request an explanation, and as for {@link #atomicBatch(List,
     *     String)}
     */
    public AtomicResult atomicBatch(List<Command> commands, WriteOptions options) {
        return calls.atomicBatch(commands, options).run();
    }

    /** Resolves an atomic batch whose outcome is unknown, like {@link #write(Command, WriteResult.Unknown)}. */
    public AtomicResult atomicBatch(List<Command> commands, AtomicResult.Unknown earlier) {
        return calls.atomicBatch(commands, earlier).run();
    }

    /**
     * Applies commands on keys of any partitions in order, all or nothing, and at most once. Each command sees the
     * effects of the preceding ones. A batch of {@link Command.Get} commands alone reads a consistent snapshot.
     *
     * @param commands 1 to {@value io.quorate.api.WriteRequest#MAX_COMMANDS} commands, which change and read at most 2
     *     MiB in total. A batch that writes may read at most 64 KiB
     * @throws IllegalArgumentException for an invalid number of commands, and as for {@link #write(Command)}
     */
    public CommitResult commit(List<Command> commands) {
        return commit(commands, WriteOptions.defaults());
    }

    /** Like {@link #commit(List)}, with options as for {@link #atomicBatch(List, WriteOptions)}. */
    public CommitResult commit(List<Command> commands, WriteOptions options) {
        return calls.commit(commands, options).run();
    }

    /** Resolves a commit whose outcome is unknown, like {@link #write(Command, WriteResult.Unknown)}. */
    public CommitResult commit(List<Command> commands, CommitResult.Unknown earlier) {
        return calls.commit(commands, earlier).run();
    }

    /**
     * Runs a strictly serializable transaction over any keys. The function's writes are committed only if no key that
     * it read has changed. Otherwise it runs again after a short random pause, within this client's deadline and limit of
     * attempts, so it must have no other side effects.
     *
     * <p>An attempt that is going to be retried may read keys from different points in time. An exception from the
     * function therefore reaches the caller only if its reads were consistent. Nothing is written in that case.
     */
    @SuppressWarnings("exports") // Applications do not need JSpecify.
    public <T extends @Nullable Object> TransactionResult<T> transact(Function<Transaction, T> function) {
        return new Transactions(calls).run(function);
    }

    /**
     * Replaces the text of a key by compare-and-set, and retries like {@link #transact}. The key keeps its remaining TTL.
     *
     * @param function receives the current text, or empty if the key does not exist, and returns the new text
     */
    public TransactionResult<String> update(String key, Function<Optional<String>, String> function) {
        return typed(Codec.TEXT).update(key, function);
    }

    /** Returns the lock with this name and the {@linkplain Lease#DEFAULT_TTL default TTL}. No request is sent. */
    public DistributedLock lock(String name) {
        return lock(name, Lease.DEFAULT_TTL);
    }

    /**
     * Returns the lock with this name. Its keys start with {@code lock/{name}}.
     *
     * @param timeToLive how long the lock outlives a holder that has failed, from 1 s to 1 day
     * @throws IllegalArgumentException if the name is empty or contains a brace, or the TTL is out of range
     */
    public DistributedLock lock(String name, Duration timeToLive) {
        return new LeaseQueue(calls, watches, freeLeaseIds, "lock", name, timeToLive);
    }

    /** Returns the election with this name and the {@linkplain Lease#DEFAULT_TTL default TTL}. No request is sent. */
    public Election election(String name) {
        return election(name, Lease.DEFAULT_TTL);
    }

    /** Like {@link #lock(String, Duration)}, for an election. Its keys start with {@code election/{name}}. */
    public Election election(String name, Duration timeToLive) {
        return new LeaseQueue(calls, watches, freeLeaseIds, "election", name, timeToLive);
    }

    /**
     * Reads several keys with their modification and expiry times. Each read is linearizable; together they are not a
     * snapshot. The value of a Redis collection is its {@link io.quorate.api.CollectionSummary}.
     *
     * @param keys 1 to {@value io.quorate.api.WriteRequest#MAX_COMMANDS} keys, whose values total at most 4 MiB
     * @throws IllegalArgumentException for an invalid number of keys
     */
    public RecordsResult getRecords(List<Bytes> keys) {
        return calls.records(keys).run();
    }

    /**
     * Loads or deletes many keys at high throughput. The commands are grouped by partition, and sent in no particular
     * order in up to 16 concurrent requests, each of which counts as a call with its own deadline. An interrupt stops
     * further requests, and waits for those in flight.
     *
     * <p>Delivery is at least once. Unlike {@link #batch(List)}, this method uses no idempotency keys, which cost the
     * cluster storage and are limited per partition. A retry can therefore overwrite another client's concurrent write,
     * unless the command has a condition.
     *
     * @param commands up to 10,000 puts and deletes; a put may have an absolute expiry time
     * @return the results, in the order of the commands
     * @throws IllegalArgumentException for more commands or other kinds, and for {@code Lifetime.Keep}
     */
    public List<BulkResult> bulkWrite(List<Command> commands) {
        return BulkWriter.write(calls, commands);
    }

    /**
     * Replaces a key with a Redis collection of any size, atomically. It is sent in parts, each of which counts as a call
     * with its own deadline. Delivery is at least once, as in {@link #bulkWrite}.
     *
     * @param elements at least one, all of one type; they may be iterated more than once
     * @param condition {@link Condition#ALWAYS}, {@link Condition.Absent}, or {@link Condition.AnyOf} with one revision
     * @return the outcome; the revision of an applied write is {@link Revision#NONE} if the cluster did not report it
     * @throws IllegalArgumentException for {@code Lifetime.Keep}
     */
    public BulkResult putCollection(Bytes key, Iterable<Element> elements, Condition condition, Lifetime lifetime) {
        return new CollectionUpload(calls, key, condition, lifetime).send(elements);
    }

    /**
     * Deletes up to {@value ListOptions#PAGE_SIZE} keys with a prefix, not atomically. Repeat the call with the returned
     * cursor until there is none.
     *
     * @param prefix empty for all keys of the database
     * @param cursor empty for the first call
     */
    public DeletePrefixResult deletePrefix(Bytes prefix, Optional<String> cursor) {
        return calls.deletePrefix(prefix, cursor).run();
    }

    /** Lists the keys with a prefix in ascending order. No request is sent until iteration starts. */
    public Listing list(ListOptions options) {
        calls.runner().requireOpen();
        return new Listing(options, this::page);
    }

    /** Fetches one page of a listing. */
    public PageResult page(ListOptions options) {
        return calls.page(options).run();
    }

    /**
     * Reads one page of a Redis collection, linearizably. Repeat the call with the returned cursor until there is none.
     *
     * @param cursor empty for the first page
     * @param limit the maximum number of elements, 1 to 50,000; any other limit fails with {@code bad-request}
     */
    public ElementsResult elements(Bytes key, Optional<String> cursor, int limit) {
        return calls.elements(key, cursor, limit, false).run();
    }

    /** As {@link #elements}, but a field with a TTL is an {@link Element.Kind#EXPIRING_FIELD}, so that a copy keeps the TTL. */
    public ElementsResult elementsWithTtls(Bytes key, Optional<String> cursor, int limit) {
        return calls.elements(key, cursor, limit, true).run();
    }

    /** Counts the keys with a prefix. An empty prefix counts all keys of the database. */
    public CountResult count(Bytes prefix) {
        return calls.count(prefix).run();
    }

    /** As {@link #count(Bytes)}. */
    public CountResult count(String prefix) {
        return count(Bytes.utf8(prefix));
    }

    /**
     * Watches the keys with a prefix. Every committed change is delivered once, and in order for each key. The first
     * event is {@link WatchEvent.Progress}; no later write is missed. If the connection breaks, the watch resumes from
     * its position on another worker.
     *
     * @throws WatchEndedException with {@code overloaded} if this client already has 256 watches
     */
    public Watch watch(WatchOptions options) {
        return new Watch(watches.start(calls.scope(), options, () -> {}));
    }

    /**
     * Reads the cluster's libraries of Redis functions, as the payload of FUNCTION DUMP; empty if there are none.
     *
     * @throws QuorateException if the request failed
     */
    public Optional<ReadResult.Found> functions() {
        return calls.functions().orThrow();
    }

    /**
     * Replaces the libraries with a payload of FUNCTION DUMP. Workers use them within a second.
     *
     * @param expected the revision that {@link #functions} has returned, or {@link Revision#NONE} if there were none
     */
    public WriteResult putFunctions(Bytes payload, Revision expected) {
        return calls.putFunctions(payload, expected);
    }

    /**
     * Returns the definitions of the search indexes as the cluster stores them, by the number of each of this view's databases that
     * has some.
     *
     * @throws QuorateException if the request failed
     */
    public Map<Integer, Bytes> indexDefinitions() {
        return calls.indexDefinitions();
    }

    /**
     * Closes all connections and watches. Calls in flight return immediately; a write that may have been accepted
     * returns {@link WriteResult.Unknown}. Later calls throw {@link IllegalStateException}. Closing a view does
     * nothing.
     */
    @Override
    public void close() {
        if (calls.scope().equals(Scope.DEFAULT)) {
            watches.close();
            calls.runner().close();
        }
    }
}
