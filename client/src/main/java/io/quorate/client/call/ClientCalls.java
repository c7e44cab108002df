package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Consistency;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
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
import io.quorate.client.PageResult;
import io.quorate.client.QuorateException;
import io.quorate.client.ReadOptions;
import io.quorate.client.ReadResult;
import io.quorate.client.RecordsResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteOptions;
import io.quorate.client.WriteResult;
import io.quorate.client.call.RetryableRead.Kind;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.BatchRequests;
import io.quorate.client.protocol.KeyRequests;
import io.quorate.client.protocol.ReadReplies;
import io.quorate.client.protocol.Scope;
import io.quorate.client.protocol.SessionHeader;
import io.quorate.client.protocol.Target;
import io.quorate.client.protocol.WriteReplies;
import io.quorate.client.protocol.WriteReply;
import io.quorate.client.transaction.CommitResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** Validates arguments and builds the calls of both the blocking and the asynchronous client, for the keys of one scope. */
public record ClientCalls(CallRunner runner, Scope scope) {
    /** The length of the suffix that an item adds to its batch's idempotency key: {@code #} and three digits. */
    private static final int ITEM_SUFFIX_CHARS = 4;

    private static final int MAX_PREFIX_BYTES = 4_096;

    <T> RoutedCall<T> ofKey(Target key, ClientCall<T> call) {
        return new RoutedCall<>(runner, key, call, tooLong("key", key.name(), Limits.MAX_KEY_BYTES));
    }

    private <T> RoutedCall<T> ofPrefix(Bytes prefix, ClientCall<T> call) {
        return new RoutedCall<>(runner, scope.ofPrefix(prefix), call, tooLong("prefix", prefix, MAX_PREFIX_BYTES));
    }

    public RoutedCall<ReadResult> read(Bytes key, ReadOptions options) {
        Target target = scope.target(key);
        Kind kind = options.consistency() == Consistency.LINEARIZABLE ? Kind.LINEARIZABLE : Kind.ANY_REPLICA;
        WireRequest request = KeyRequests.read(target, options);
        return ofKey(target, new RetryableRead<>(request, kind, ReadReplies::single, ReadResult.NotServed::new));
    }

    public RoutedCall<ElementsResult> elements(Bytes key, Optional<String> cursor, int limit, boolean withTtls) {
        Target target = scope.target(key);
        Retryable<ElementsResult> call = new RetryableRead<>(
                KeyRequests.elements(target, cursor, limit),
                Kind.ELEMENTS,
                response -> ReadReplies.elements(response, withTtls),
                ElementsResult.NotServed::new);
        return ofKey(target, call);
    }

    public RoutedCall<PageResult> page(ListOptions options) {
        return ofPrefix(options.prefix(), new RetryablePage(scope, options));
    }

    public RoutedCall<DeletePrefixResult> deletePrefix(Bytes prefix, Optional<String> cursor) {
        return ofPrefix(prefix, new RetryablePrefixDelete(scope.select(KeyRequests.deletePrefix(prefix, cursor))));
    }

    public RoutedCall<CountResult> count(Bytes prefix) {
        WireRequest request = scope.select(KeyRequests.count(prefix));
        return ofPrefix(
                prefix,
                new RetryableRead<>(request, Kind.LONG_RUNNING, ReadReplies::count, CountResult.NotServed::new));
    }

    /** Any key serves. With the database, a worker responds only once it knows their numbers. */
    public int shardedDatabase() {
        return readOrThrow(WireRequest.of("GET", "/map?key=k&db=0"), ReadReplies::shardedDatabase);
    }

    public Map<Integer, Bytes> indexDefinitions() {
        return readOrThrow(scope.select(WireRequest.of("GET", "/indexes/definitions")), ReadReplies::indexDefinitions);
    }

    public ReadResult functions() {
        return readOrThrow(WireRequest.of("GET", "/functions"), ReadReplies::single);
    }

    private <T> T readOrThrow(WireRequest request, Function<WireReply.Response, Optional<T>> reader) {
        Retryable<T> call = new RetryableRead<>(request, Kind.LINEARIZABLE, reader, why -> {
            throw new QuorateException(why);
        });
        return ofPrefix(Bytes.EMPTY, call).run();
    }

    public WriteResult putFunctions(Bytes payload, Revision expected) {
        PreparedWrite<WriteResult> write = PreparedWrite.single(KeyRequests.putFunctions(payload, expected));
        return ofPrefix(Bytes.EMPTY, new RetryableWrite<>(write, randomKey())).run();
    }

    public RoutedCall<WriteResult> write(Command command, WriteOptions options) {
        Target key = scope.target(command.key());
        return ofKey(key, identified(PreparedWrite.single(KeyRequests.write(key, command, options)), options));
    }

    public RoutedCall<WriteResult> write(Command command, WriteResult.Unknown earlier) {
        Target key = scope.target(command.key());
        PreparedWrite<WriteResult> write =
                PreparedWrite.single(KeyRequests.write(key, command, WriteOptions.defaults()));
        return ofKey(key, new RetryableWrite<>(write, earlier.idempotencyKey()).resent());
    }

    /** Without an idempotency key, the write runs in a session. */
    private static <T> ClientCall<T> identified(PreparedWrite<T> write, WriteOptions options) {
        return options.idempotencyKey()
                .<ClientCall<T>>map(writeId -> identified(write, writeId))
                .orElse(write);
    }

    /** A session header can only come from an unknown outcome, so such a write has been sent before. */
    private static <T> RetryableWrite<T> identified(PreparedWrite<T> write, String writeId) {
        requireIdempotencyKey(writeId, IdempotencyKey.MAX_CHARS);
        RetryableWrite<T> call = new RetryableWrite<>(write, writeId);
        return SessionHeader.matches(writeId) ? call.resent() : call;
    }

    public RoutedCall<RecordsResult> records(List<Bytes> keys) {
        int size = keys.size();
        return ofBatch(
                keys.stream().<BatchItem>map(BatchItem.Read::new).toList(),
                false,
                request -> new RetryableRead<>(
                        request,
                        Kind.LINEARIZABLE,
                        response -> ReadReplies.records(response, size),
                        RecordsResult.NotServed::new));
    }

    public RoutedCall<List<BatchItemResult>> batch(List<BatchItem> items, String idempotencyKey) {
        requireIdempotencyKey(idempotencyKey, IdempotencyKey.MAX_CHARS - ITEM_SUFFIX_CHARS);
        if (items.stream()
                .anyMatch(item -> item instanceof BatchItem.Write write && write.command() instanceof Command.Get)) {
            throw new IllegalArgumentException("use BatchItem.Read for reads in a batch that is not atomic");
        }
        return ofBatch(
                items, false, request -> new RetryableBatch(request, items, idempotencyKey, System::currentTimeMillis));
    }

    public RoutedCall<AtomicResult> atomicBatch(List<Command> given, WriteOptions options) {
        List<Command> commands = List.copyOf(given);
        List<Target> keys =
                commands.stream().map(command -> scope.target(command.key())).toList();
        String writeId = options.idempotencyKey().orElseGet(ClientCalls::randomKey);
        return ofAtomic(
                commands,
                options,
                request -> new SinglePartitionBatch(identified(atomic(request, commands), writeId), keys));
    }

    public RoutedCall<AtomicResult> atomicBatch(List<Command> given, AtomicResult.Unknown earlier) {
        List<Command> commands = List.copyOf(given);
        return ofAtomic(
                commands,
                WriteOptions.defaults(),
                request -> new RetryableWrite<>(atomic(request, commands), earlier.idempotencyKey()).resent());
    }

    private static PreparedWrite<AtomicResult> atomic(WireRequest request, List<Command> commands) {
        return new PreparedWrite<>(
                request,
                response -> WriteReplies.atomic(commands, System.currentTimeMillis(), response),
                AtomicResult.NotApplied::new,
                AtomicResult.Unknown::new);
    }

    /** A batch that only reads is retried like a read, so the cluster records nothing for it. */
    public RoutedCall<CommitResult> commit(List<Command> given, WriteOptions options) {
        List<Command> commands = List.copyOf(given);
        boolean isRead =
                options.idempotencyKey().isEmpty() && commands.stream().allMatch(Command.Get.class::isInstance);
        return ofAtomic(
                commands,
                options,
                request -> isRead
                        ? new RetryableRead<>(
                                request,
                                Kind.LINEARIZABLE,
                                response -> snapshot(commands, response),
                                CommitResult.NotApplied::new)
                        : identified(commit(request, commands), options));
    }

    public RoutedCall<CommitResult> commit(List<Command> given, CommitResult.Unknown earlier) {
        List<Command> commands = List.copyOf(given);
        return ofAtomic(
                commands,
                WriteOptions.defaults(),
                request -> new RetryableWrite<>(commit(request, commands), earlier.idempotencyKey()).resent());
    }

    private static PreparedWrite<CommitResult> commit(WireRequest request, List<Command> commands) {
        return new PreparedWrite<>(
                request,
                response -> WriteReplies.commit(commands, System.currentTimeMillis(), response),
                CommitResult.NotApplied::new,
                CommitResult.Unknown::new);
    }

    private <T> RoutedCall<T> ofAtomic(
            List<Command> commands, WriteOptions options, Function<WireRequest, ClientCall<T>> call) {
        if (options.explain()) {
            throw new IllegalArgumentException("an atomic batch cannot be explained");
        }
        List<BatchItem> items =
                commands.stream().<BatchItem>map(BatchItem.Write::new).toList();
        return ofBatch(items, true, request -> call.apply(request.withAcks(options.acks())));
    }

    private <T> RoutedCall<T> ofBatch(
            List<BatchItem> items, boolean atomic, Function<WireRequest, ClientCall<T>> call) {
        if (items.isEmpty() || items.size() > WriteRequest.MAX_COMMANDS) {
            throw new IllegalArgumentException(
                    "a batch must have 1 to " + WriteRequest.MAX_COMMANDS + " items, not " + items.size());
        }
        // Items that are certain to be too large are not encoded.
        boolean mayFit = !BatchRequests.exceedsBodyLimit(items);
        Stream<String> encoded =
                items.stream().filter(any -> mayFit).map(item -> BatchRequests.item(scope, item, false));
        WireRequest request = BatchRequests.batch(scope, encoded, atomic);
        boolean fits = mayFit && request.body().orElseThrow().length() <= BatchRequests.MAX_BODY_BYTES;
        return new RoutedCall<>(runner, scope.target(items.get(0).key()), call.apply(request), validate(items, fits));
    }

    private Optional<Refusal> validate(List<BatchItem> items, boolean fits) {
        for (int number = 0; number < items.size(); number++) {
            Optional<Refusal> why =
                    tooLong("key", scope.target(items.get(number).key()).name(), Limits.MAX_KEY_BYTES);
            if (why.isPresent()) {
                return Optional.of(Refusal.of(
                        Problem.KEY_TOO_LARGE,
                        "Item " + number + ": " + why.get().detail() + " Nothing was written."));
            }
        }
        String tooLarge = "The batch exceeds this client's limit of " + BatchRequests.MAX_BODY_BYTES
                + " bytes. Nothing was written.";
        return fits ? Optional.empty() : Optional.of(Refusal.of(Problem.VALUE_TOO_LARGE, tooLarge));
    }

    public static String randomKey() {
        return UUID.randomUUID().toString();
    }

    private static Optional<CommitResult> snapshot(List<Command> commands, WireReply.Response response) {
        WriteReply<CommitResult> reply = WriteReplies.commit(commands, System.currentTimeMillis(), response);
        return reply instanceof WriteReply.Final<CommitResult> done ? Optional.of(done.result()) : Optional.empty();
    }

    public static Command expire(Bytes key, Duration timeToLive) {
        return new Command.Retime(key, Lifetime.of(timeToLive), Condition.ALWAYS);
    }

    public static Command persist(Bytes key) {
        return new Command.Retime(key, Lifetime.FOREVER, Condition.ALWAYS);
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

    private static Optional<Refusal> tooLong(String what, Bytes bytes, int limit) {
        return bytes.length() <= limit
                ? Optional.empty()
                : Optional.of(Refusal.of(
                        Problem.KEY_TOO_LARGE,
                        "The " + what + " has " + bytes.length() + " bytes; the limit is " + limit + "."));
    }
}
