package io.quorate.transfer.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Lifetime;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.AllDatabases;
import io.quorate.client.BulkResult;
import io.quorate.client.ElementsResult;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.PageResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.ReadResult;
import io.quorate.client.RecordsResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.redis.transfer.Elements;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.WholeKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes whole keys with the Java client. It takes and returns stored keys, and sends their databases and names. The
 * calls throw what the client's retries could not fix. Thread-safe.
 */
public final class ClusterKeys implements ClusterReads {
    /** Each key with elements takes at least one request. */
    private static final int CONCURRENT_UPLOADS = 16;

    /** A put or a deletion. */
    public interface Write {
        Bytes key();

        /** Is called when the write is sent, so that a TTL starts then. */
        Command command(Bytes name);

        /** Replace the value of a put. */
        Optional<ElementSpool> elements();
    }

    private interface DatabaseCall<T, R> {
        List<R> run(Database database, List<T> items) throws RequestFailedException;
    }

    private final QuorateClient client;
    private volatile @Nullable Numbering numbering;

    public ClusterKeys(QuorateClient client) {
        this.client = client;
    }

    public QuorateClient client() {
        return client;
    }

    /** Asks the cluster once. */
    @Override
    public Numbering numbering() throws RequestFailedException {
        Numbering known = numbering;
        if (known == null) {
            known = currentNumbering();
            numbering = known;
        }
        return known;
    }

    public Numbering currentNumbering() throws RequestFailedException {
        return new Numbering(checked(client::shardedDatabase));
    }

    public QuorateClient in(Database database) throws RequestFailedException {
        return client.database(numbering().number(database));
    }

    private static <T> T checked(Supplier<T> call) throws RequestFailedException {
        try {
            return call.get();
        } catch (QuorateException failure) {
            throw RequestFailedException.of(failure.why());
        }
    }

    /** Makes one call for each database, and returns the results in the order of the items. */
    private static <T, R> List<R> byDatabase(List<T> items, Function<T, Bytes> key, DatabaseCall<T, R> call)
            throws RequestFailedException {
        Function<T, Database> database = key.andThen(Database::of);
        Map<Database, Iterator<R>> results = new HashMap<>();
        for (Map.Entry<Database, List<T>> group :
                items.stream().collect(Collectors.groupingBy(database)).entrySet()) {
            results.put(
                    group.getKey(), call.run(group.getKey(), group.getValue()).iterator());
        }
        return items.stream()
                .map(each -> Objects.requireNonNull(results.get(database.apply(each)))
                        .next())
                .toList();
    }

    public List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException {
        return byDatabase(keys, key -> key, (database, own) -> switch (in(database)
                .getRecords(own.stream().map(database::name).toList())) {
            case RecordsResult.Records(List<Optional<Record>> records) -> records;
            case RecordsResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        });
    }

    /** Returns false if that cannot be determined. */
    public boolean hasString(Bytes key) {
        try {
            return in(Database.of(key)).get(Database.of(key).name(key)) instanceof ReadResult.Found;
        } catch (RequestFailedException unknown) {
            return false;
        }
    }

    @Override
    public Optional<Record> libraries() throws RequestFailedException {
        return switch (client.allDatabases().functions()) {
            case ReadResult.Found found -> Optional.of(Record.of(found.value(), found.revision(), 0, Record.NEVER));
            case ReadResult.Missing _ -> Optional.empty();
            case ReadResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        };
    }

    /** Returns false unless they were {@link #unchanged}. */
    boolean replaceLibraries(Revision expected, Bytes dump) throws RequestFailedException {
        return switch (client.allDatabases().putFunctions(dump, expected)) {
            case WriteResult.Applied _ -> true;
            case WriteResult.ConditionFailed _ -> false;
            case WriteResult.NotApplied(Refusal why) -> throw RequestFailedException.of(why);
            case WriteResult.Unknown(String _, String detail) -> throw RequestFailedException.unknownOutcome(detail);
        };
    }

    @Override
    public Map<Database, Bytes> indexes(KeyPrefix scope) throws RequestFailedException {
        Numbering numbers = numbering();
        Map<Database, Bytes> found = new TreeMap<>();
        checked(() -> scope.spansDatabases()
                        ? client.allDatabases().indexDefinitions()
                        : client.allDatabases().indexDefinitions(numbers.number(scope.database())))
                .forEach((number, catalog) -> found.put(numbers.database(number), catalog));
        return found;
    }

    @Override
    public Page list(KeyPrefix scope, String cursor, int limit) throws RequestFailedException {
        return list(scope, new ListOptions(scope.name(), limit, Optional.of(cursor), true));
    }

    /** Without {@link ListOptions#values}, the records have no values. */
    public Page list(KeyPrefix scope, ListOptions options) throws RequestFailedException {
        List<KeyedRecord> records = new ArrayList<>();
        if (scope.spansDatabases()) {
            AllDatabases.Page page = checked(() -> client.allDatabases().page(options));
            for (AllDatabases.Item<ListedKey> each : page.items()) {
                records.add(record(numbering().database(each.database()), each.item(), options));
            }
            return new Page(records, page.cursor());
        }
        PageResult.Page page = switch (in(scope.database()).page(options)) {
            case PageResult.Page served -> served;
            case PageResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        };
        for (ListedKey each : page.items()) {
            records.add(record(scope.database(), each, options));
        }
        return new Page(records, page.cursor());
    }

    private static KeyedRecord record(Database database, ListedKey listed, ListOptions options)
            throws RequestFailedException {
        Value value = options.values()
                ? listed.value().orElseThrow(() -> RequestFailedException.of(ProblemBody.MALFORMED))
                : Value.raw(Bytes.EMPTY, Value.OCTET_STREAM);
        return new KeyedRecord(
                database.stored(listed.key()),
                Record.of(value, listed.revision(), 0, listed.expiresMillis().orElse(Record.NEVER)));
    }

    @Override
    public Optional<WholeKey> collection(Bytes key, Optional<String> snapshot) throws RequestFailedException {
        QuorateClient database = in(Database.of(key));
        Bytes name = Database.of(key).name(key);
        ElementSpool elements = new ElementSpool();
        ElementsResult first = database.elementsWithTtls(name, snapshot, Elements.MAX_LIMIT);
        ElementsResult result = first;
        while (result instanceof ElementsResult.Page page
                && page.revision().equals(((ElementsResult.Page) first).revision())) {
            page.elements().forEach(elements::add);
            if (page.cursor().isEmpty()) {
                long expiresMillis = page.expiresMillis().orElse(Record.NEVER);
                Record record = Record.of(page.summary().toValue(), page.revision(), 0, expiresMillis);
                return Optional.of(new WholeKey(key, record, Optional.of(elements)));
            }
            result = database.elementsWithTtls(name, page.cursor(), Elements.MAX_LIMIT);
        }
        elements.close();
        return switch (result) {
            case ElementsResult.Missing _ -> Optional.empty();
            case ElementsResult.Page _ when snapshot.isEmpty() -> collection(key, Optional.of(NEW_SNAPSHOT));
            case ElementsResult.Page _ -> throw RequestFailedException.of(ProblemBody.MALFORMED);
            case ElementsResult.NotServed(Refusal why)
            when snapshot.map(NEW_SNAPSHOT::equals).orElse(why.is(Problem.BAD_REQUEST)) -> Optional.empty();
            case ElementsResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        };
    }

    /** Returns the result of each write. They are applied in any order, so their keys must be distinct. */
    public <T extends Write> List<BulkResult> write(List<T> writes) throws RequestFailedException {
        return byDatabase(writes, Write::key, (database, own) -> write(in(database), own));
    }

    private static Command command(Write write) {
        return write.command(Database.of(write.key()).name(write.key()));
    }

    private static List<BulkResult> write(QuorateClient database, List<? extends Write> writes) {
        List<Command> small = writes.stream()
                .filter(each -> each.elements().isEmpty())
                .map(ClusterKeys::command)
                .toList();
        Iterator<BulkResult> written = small.isEmpty()
                ? Collections.emptyIterator()
                : database.bulkWrite(small).iterator();
        AtomicReference<@Nullable Refusal> failure = new AtomicReference<>();
        Iterator<BulkResult> uploaded = writes.stream()
                .filter(each -> each.elements().isPresent())
                .gather(Gatherers.mapConcurrent(CONCURRENT_UPLOADS, each -> upload(database, each, failure)))
                .iterator();
        return writes.stream()
                .map(each -> each.elements().isEmpty() ? written.next() : uploaded.next())
                .toList();
    }

    /** @param failure an error that is not caused by one key; later uploads do not wait for the same error */
    private static BulkResult upload(QuorateClient database, Write write, AtomicReference<@Nullable Refusal> failure) {
        Refusal earlier = failure.get();
        if (earlier != null) {
            return new BulkResult.NotApplied(earlier);
        }
        Command.Put put = (Command.Put) command(write);
        BulkResult result =
                database.putCollection(put.key(), write.elements().orElseThrow(), put.condition(), put.lifetime());
        if (result instanceof BulkResult.Unknown(String detail)) {
            failure.set(Refusal.unreached(detail));
        } else if (result instanceof BulkResult.NotApplied(Refusal why) && !ProblemBody.isInvalidRequest(why)) {
            failure.set(why);
        }
        return result;
    }

    /** @param expected {@link Revision#NONE} if the key must not exist */
    public static Condition unchanged(Revision expected) {
        return expected.equals(Revision.NONE) ? new Condition.Absent() : new Condition.AnyOf(List.of(expected));
    }

    /** @param expiresMillis a Unix time, or {@link Record#NEVER} */
    public static Lifetime until(long expiresMillis) {
        return expiresMillis == Record.NEVER ? Lifetime.FOREVER : new Lifetime.Until(expiresMillis);
    }

    /** Returns the revision of a write; empty if its condition has failed. */
    public static Optional<Revision> revision(BulkResult result) throws RequestFailedException {
        return switch (result) {
            case BulkResult.Applied(Revision revision) -> Optional.of(revision);
            case BulkResult.ConditionFailed _ -> Optional.empty();
            case BulkResult.NotApplied(Refusal why) -> throw RequestFailedException.of(why);
            case BulkResult.Unknown(String detail) -> throw RequestFailedException.unknownOutcome(detail);
        };
    }
}
