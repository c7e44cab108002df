package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Consistency;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.client.AtomicResult;
import io.quorate.client.BatchItem;
import io.quorate.client.BatchItemResult;
import io.quorate.client.CountResult;
import io.quorate.client.DeletePrefixResult;
import io.quorate.client.ElementsResult;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.PageResult;
import io.quorate.client.QuorateException;
import io.quorate.client.ReadOptions;
import io.quorate.client.ReadResult;
import io.quorate.client.RecordsResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteOptions;
import io.quorate.client.WriteResult;
import io.quorate.client.call.RetryableRead.Kind;
import io.quorate.client.http.Header;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.BatchRequests;
import io.quorate.client.protocol.KeyRequests;
import io.quorate.client.protocol.ReadReplies;
import io.quorate.client.protocol.SessionHeader;
import io.quorate.client.protocol.WriteReplies;
import io.quorate.client.protocol.WriteReply;
import io.quorate.client.transaction.CommitResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Validates arguments and builds the calls of both the blocking and the asynchronous client. */
public final class ClientCalls {
    /** The length of the suffix that an item adds to its batch's idempotency key: {@code #} and three digits. */
    private static final int ITEM_SUFFIX_CHARS = 4;

    private static final int MAX_PREFIX_BYTES = 4_096;

    private ClientCalls() {}

    public static RoutedCall<ReadResult> read(Bytes key, ReadOptions options) {
        Retryable<ReadResult> call = new RetryableRead<>(
                KeyRequests.read(key, options),
                options.consistency() == Consistency.LINEARIZABLE ? Kind.LINEARIZABLE : Kind.ANY_REPLICA,
                ReadReplies::single,
                ReadResult.NotServed::new);
        return new RoutedCall<>(key, call, validateKey(key));
    }

    public static RoutedCall<PageResult> page(ListOptions options) {
        Retryable<PageResult> call = new RetryablePage<>(
                options, response -> ReadReplies.page(response, options.from()), PageResult.NotServed::new);
        return new RoutedCall<>(routeOf(options.prefix()), call, validatePrefix(options.prefix()));
    }

    public static <I, P> RoutedCall<P> pageOfAll(
            ListOptions options,
            BiFunction<Integer, ListedKey, I> item,
            BiFunction<List<I>, Optional<String>, P> page) {
        return atAnyWorker(new RetryablePage<>(
                options, response -> ReadReplies.pageOfAll(response, options.from(), item, page), ClientCalls::fail));
    }

    /** Any key serves. With the database, a worker responds only once it knows their numbers. */
    public static RoutedCall<Integer> shardedDatabase() {
        return read("/map?key=k&db=0", ReadReplies::shardedDatabase, ClientCalls::fail);
    }

    public static RoutedCall<Map<Integer, Bytes>> indexDefinitions() {
        return read("/indexes/definitions", ReadReplies::indexDefinitions, ClientCalls::fail);
    }

    public static RoutedCall<ReadResult> functions() {
        return read("/functions", ReadReplies::single, ReadResult.NotServed::new);
    }

    public static RoutedCall<WriteResult> putFunctions(Bytes payload, Revision expected) {
        return atAnyWorker(RetryableWrite.of(KeyRequests.putFunctions(payload, expected), randomKey()));
    }

    private static <T> RoutedCall<T> read(
            String target, Function<WireReply.Response, Optional<T>> reader, Function<Refusal, T> notServed) {
        return atAnyWorker(new RetryableRead<>(WireRequest.get(target), Kind.LINEARIZABLE, reader, notServed));
    }

    private static <T> RoutedCall<T> atAnyWorker(ClientCall<T> call) {
        return new RoutedCall<>(routeOf(Bytes.EMPTY), call, Optional.empty());
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // It never returns.
    private static <T> T fail(Refusal why) {
        throw new QuorateException(why);
    }

    public static RoutedCall<ElementsResult> elements(Bytes key, Optional<String> cursor, int limit, boolean withTtls) {
        Retryable<ElementsResult> call = new RetryableRead<>(
                KeyRequests.elements(key, cursor, limit),
                Kind.ELEMENTS,
                response -> ReadReplies.elements(response, withTtls),
                ElementsResult.NotServed::new);
        return new RoutedCall<>(key, call, validateKey(key));
    }

    public static RoutedCall<RecordsResult> records(List<Bytes> keys) {
        List<BatchItem> items =
                keys.stream().<BatchItem>map(BatchItem.Read::new).toList();
        requireSize(items);
        WireRequest request = BatchRequests.batch(items, List.of(), false);
        Retryable<RecordsResult> call = new RetryableRead<>(
                request,
                Kind.LINEARIZABLE,
                response -> ReadReplies.records(response, items.size()),
                RecordsResult.NotServed::new);
        return new RoutedCall<>(keys.get(0), call, validate(items, request));
    }

    public static RoutedCall<DeletePrefixResult> deletePrefix(Bytes prefix, Optional<String> cursor) {
        return new RoutedCall<>(
                routeOf(prefix),
                new RetryablePrefixDelete(KeyRequests.deletePrefix(prefix, cursor)),
                validatePrefix(prefix));
    }

    public static RoutedCall<CountResult> count(Bytes prefix) {
        Retryable<CountResult> call = new RetryableRead<>(
                KeyRequests.count(prefix), Kind.LONG_RUNNING, ReadReplies::count, CountResult.NotServed::new);
        return new RoutedCall<>(routeOf(prefix), call, validatePrefix(prefix));
    }

    /** A session header can only come from an unknown outcome, so such a write has been sent before. */
    private static ClientCall<WriteResult> idempotent(WireRequest request, String writeId) {
        requireIdempotencyKey(writeId, IdempotencyKey.MAX_CHARS);
        RetryableWrite<WriteResult> write = RetryableWrite.of(request, writeId);
        return SessionHeader.matches(writeId) ? write.resent() : write;
    }

    public static RoutedCall<WriteResult> write(Command command, WriteResult.Unknown earlier) {
        Retryable<WriteResult> call = RetryableWrite.of(KeyRequests.write(command), earlier.idempotencyKey())
                .resent();
        return new RoutedCall<>(command.key(), call, validateKey(command.key()));
    }

    public static RoutedCall<WriteResult> write(Command command, WriteOptions options) {
        WireRequest request = KeyRequests.write(command, options);
        ClientCall<WriteResult> call = options.idempotencyKey()
                .map(writeId -> idempotent(request, writeId))
                .orElseGet(() -> SessionWrites.Write.of(request));
        return new RoutedCall<>(command.key(), call, validateKey(command.key()));
    }

    public static RoutedCall<List<BatchItemResult>> batch(List<BatchItem> items) {
        return batch(items, randomKey());
    }

    public static RoutedCall<List<BatchItemResult>> batch(List<BatchItem> items, String idempotencyKey) {
        return batch(items, List.of(), idempotencyKey);
    }

    /** @param databases that of each item; empty if they are in the database of the call */
    public static RoutedCall<List<BatchItemResult>> batch(
            List<BatchItem> given, List<Integer> databases, String idempotencyKey) {
        requireIdempotencyKey(idempotencyKey, IdempotencyKey.MAX_CHARS - ITEM_SUFFIX_CHARS);
        List<BatchItem> items = List.copyOf(given);
        requireSize(items);
        if (items.stream().anyMatch(ClientCalls::isGet)) {
            throw new IllegalArgumentException("use BatchItem.Read for reads in a batch that is not atomic");
        }
        WireRequest request = BatchRequests.batch(sendable(items), databases, false)
                .withHeader(Header.IDEMPOTENCY_KEY, idempotencyKey);
        Retryable<List<BatchItemResult>> call =
                new RetryableBatch(request, items, idempotencyKey, System::currentTimeMillis);
        return new RoutedCall<>(items.get(0).key(), call, validate(items, request));
    }

    private static boolean isGet(BatchItem item) {
        return item instanceof BatchItem.Write write && write.command() instanceof Command.Get;
    }

    public static RoutedCall<AtomicResult> atomicBatch(List<Command> commands, WriteOptions options) {
        requireAtomic(options);
        String writeId = options.idempotencyKey().orElseGet(ClientCalls::randomKey);
        return atomic(commands, writeId, options.acks(), /* resent= */ false);
    }

    public static RoutedCall<AtomicResult> atomicBatch(List<Command> commands, AtomicResult.Unknown earlier) {
        return atomic(commands, earlier.idempotencyKey(), WriteRequest.AS_THE_CLUSTER, /* resent= */ true);
    }

    private static RoutedCall<AtomicResult> atomic(
            List<Command> given, String idempotencyKey, int acks, boolean resent) {
        List<Command> commands = List.copyOf(given);
        List<BatchItem> items =
                commands.stream().<BatchItem>map(BatchItem.Write::new).toList();
        requireSize(items);
        WireRequest request =
                BatchRequests.batch(sendable(items), true, idempotencyKey).withAcks(acks);
        RetryableWrite<AtomicResult> write = RetryableWrite.atomic(request, commands, idempotencyKey);
        return new RoutedCall<>(
                items.get(0).key(),
                resent ? write.resent() : new SinglePartitionBatch(write, commands),
                validate(items, request));
    }

    private static void requireAtomic(WriteOptions options) {
        if (options.explain()) {
            throw new IllegalArgumentException("an atomic batch cannot be explained");
        }
        options.idempotencyKey().ifPresent(key -> requireIdempotencyKey(key, IdempotencyKey.MAX_CHARS));
    }

    public static RoutedCall<CommitResult> commit(List<Command> commands, WriteOptions options) {
        return commit(commands, List.of(), options);
    }

    /** @param databases that of each command; empty if they are in the database of the call */
    public static RoutedCall<CommitResult> commit(
            List<Command> commands, List<Integer> databases, WriteOptions options) {
        requireAtomic(options);
        return commit(
                commands,
                databases,
                options,
                options.idempotencyKey().filter(SessionHeader::matches).isPresent());
    }

    public static RoutedCall<CommitResult> commit(List<Command> commands, CommitResult.Unknown earlier) {
        return commit(
                commands,
                List.of(),
                WriteOptions.defaults().idempotencyKey(earlier.idempotencyKey()),
                /* resent= */ true);
    }

    /** A batch that only reads is retried like a read, so the cluster records nothing for it. */
    private static RoutedCall<CommitResult> commit(
            List<Command> given, List<Integer> databases, WriteOptions options, boolean resent) {
        List<Command> commands = List.copyOf(given);
        List<BatchItem> items =
                commands.stream().<BatchItem>map(BatchItem.Write::new).toList();
        requireSize(items);
        WireRequest request =
                BatchRequests.batch(sendable(items), databases, true).withAcks(options.acks());
        ClientCall<CommitResult> call;
        if (options.idempotencyKey().isPresent()) {
            RetryableWrite<CommitResult> write = RetryableWrite.commit(
                    request, commands, options.idempotencyKey().get());
            call = resent ? write.resent() : write;
        } else if (items.stream().allMatch(ClientCalls::isGet)) {
            call = new RetryableRead<>(
                    request, Kind.LINEARIZABLE, response -> snapshot(commands, response), CommitResult.NotApplied::new);
        } else {
            call = new SessionWrites.Write<>(
                    id -> RetryableWrite.commit(request, commands, id),
                    CommitResult.NotApplied::new,
                    ClientCalls::outcome);
        }
        return new RoutedCall<>(items.get(0).key(), call, validate(items, request));
    }

    private static Optional<CommitResult> snapshot(List<Command> commands, WireReply.Response response) {
        WriteReply<CommitResult> reply = WriteReplies.commit(commands, System.currentTimeMillis(), response);
        return reply instanceof WriteReply.Final<CommitResult> done ? Optional.of(done.result()) : Optional.empty();
    }

    /** A session only distinguishes unknown outcomes, rejections, and outcomes that the cluster has recorded. */
    private static WriteResult outcome(CommitResult result) {
        if (result instanceof CommitResult.Unknown unknown) {
            return new WriteResult.Unknown(unknown.idempotencyKey(), unknown.detail());
        }
        return result instanceof CommitResult.NotApplied refused
                ? new WriteResult.NotApplied(refused.why())
                : new WriteResult.ConditionFailed(Revision.NONE);
    }

    /** Omits the items if they are too large to send; {@link #validate} then rejects the call. */
    private static List<BatchItem> sendable(List<BatchItem> items) {
        return BatchRequests.exceedsBodyLimit(items) ? List.of() : items;
    }

    public static Command expire(Bytes key, Duration timeToLive) {
        return new Command.Retime(key, Lifetime.of(timeToLive), Condition.ALWAYS);
    }

    public static Command persist(Bytes key) {
        return new Command.Retime(key, Lifetime.FOREVER, Condition.ALWAYS);
    }

    /**
     * Returns the routing key for a prefix. Any worker can serve a request that spans partitions, so a random key
     * spreads the load.
     */
    public static Bytes routeOf(Bytes prefix) {
        boolean singlePartition = Partitioning.hasHashTag(prefix);
        return singlePartition ? prefix : Bytes.utf8(randomKey());
    }

    public static String randomKey() {
        return UUID.randomUUID().toString();
    }

    private static void requireIdempotencyKey(String idempotencyKey, int maxChars) {
        boolean valid = !idempotencyKey.isBlank()
                && idempotencyKey.length() <= maxChars
                && idempotencyKey.chars().allMatch(c -> c >= ' ' && c <= '~');
        if (!valid) {
            throw new IllegalArgumentException("an idempotency key must have 1 to " + maxChars
                    + " printable ASCII characters, and must not be blank");
        }
    }

    private static void requireSize(List<BatchItem> items) {
        if (items.isEmpty() || items.size() > WriteRequest.MAX_COMMANDS) {
            throw new IllegalArgumentException(
                    "a batch must have 1 to " + WriteRequest.MAX_COMMANDS + " items, not " + items.size());
        }
    }

    private static Optional<Refusal> validate(List<BatchItem> items, WireRequest request) {
        for (int number = 0; number < items.size(); number++) {
            Optional<Refusal> invalidKey = validateKey(items.get(number).key());
            if (invalidKey.isPresent()) {
                Refusal why = invalidKey.get();
                return Optional.of(new Refusal(
                        why.type(), why.retryable(), "Item " + number + ": " + why.detail() + " Nothing was written."));
            }
        }
        boolean tooLong = BatchRequests.exceedsBodyLimit(items)
                || request.body()
                        .filter(body -> body.length() > BatchRequests.MAX_BODY_BYTES)
                        .isPresent();
        return tooLong
                ? Optional.of(Refusal.of(
                        Problem.VALUE_TOO_LARGE,
                        "The batch exceeds this client's limit of " + BatchRequests.MAX_BODY_BYTES
                                + " bytes. Nothing was written."))
                : Optional.empty();
    }

    static Optional<Refusal> validateKey(Bytes key) {
        return tooLong("key", key, Limits.MAX_KEY_BYTES);
    }

    private static Optional<Refusal> validatePrefix(Bytes prefix) {
        return tooLong("prefix", prefix, MAX_PREFIX_BYTES);
    }

    private static Optional<Refusal> tooLong(String what, Bytes bytes, int limit) {
        return bytes.length() <= limit
                ? Optional.empty()
                : Optional.of(Refusal.of(
                        Problem.KEY_TOO_LARGE,
                        "The " + what + " has " + bytes.length() + " bytes; the limit is " + limit + "."));
    }
}
