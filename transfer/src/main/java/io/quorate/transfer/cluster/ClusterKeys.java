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
import io.quorate.client.BulkResult;
import io.quorate.client.ElementsResult;
import io.quorate.client.KeyCodec;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.PageResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.ReadResult;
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
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes whole keys with the Java client. It takes and returns stored keys, and sends their databases and names. The
 * calls throw what the client's retries could not fix. Thread-safe.
 */
public final class ClusterKeys implements ClusterReads {
    /** Each key with elements takes at least one request. */
    private static final int CONCURRENT_UPLOADS = 16;

    /**
     * A put or a deletion.
     *
     * @param command is called when the write is sent, so that a TTL starts then
     * @param elements replace the value of a put
     */
    public record Write(Supplier<Command> command, Optional<ElementSpool> elements) {}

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
            known = new Numbering(checked(client::shardedDatabase));
            numbering = known;
        }
        return known;
    }

    private record StoredKeys(Numbering numbering) implements KeyCodec {
        @Override
        public int database(Bytes key) {
            return numbering.number(Database.of(key));
        }

        @Override
        public Bytes name(Bytes key) {
            return Database.of(key).name(key);
        }

        @Override
        public Bytes key(int database, Bytes name) {
            return numbering.database(database).stored(name);
        }
    }

    /** Returns the client whose keys are stored keys. */
    public QuorateClient stored() throws RequestFailedException {
        return client.allDatabases(new StoredKeys(numbering()));
    }

    /** Returns the client that lists and watches a scope. */
    public QuorateClient in(KeyPrefix scope) throws RequestFailedException {
        return scope.spansDatabases() ? stored() : client.database(numbering().number(scope.database()));
    }

    /** Returns the stored key for a key that the client {@link #in} the scope has returned. */
    public static Bytes storedKey(KeyPrefix scope, Bytes key) {
        return scope.spansDatabases() ? key : scope.database().stored(key);
    }

    private static <T> T checked(Supplier<T> call) throws RequestFailedException {
        try {
            return call.get();
        } catch (QuorateException failure) {
            throw RequestFailedException.of(failure.why());
        }
    }

    public List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException {
        return keys.isEmpty() ? List.of() : checked(stored().getRecords(keys)::orThrow);
    }

    /** Returns false if that cannot be determined. */
    public boolean hasString(Bytes key) {
        try {
            return stored().get(key) instanceof ReadResult.Found;
        } catch (RequestFailedException unknown) {
            return false;
        }
    }

    @Override
    public Optional<Record> libraries() throws RequestFailedException {
        return checked(client::functions).map(found -> Record.of(found.value(), found.revision(), 0, Record.NEVER));
    }

    /** Returns false unless they were {@link #unchanged}. */
    boolean replaceLibraries(Revision expected, Bytes dump) throws RequestFailedException {
        return switch (client.putFunctions(dump, expected)) {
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
        checked(in(scope)::indexDefinitions).forEach((number, catalog) -> found.put(numbers.database(number), catalog));
        return found;
    }

    @Override
    public Page list(KeyPrefix scope, String cursor, int limit) throws RequestFailedException {
        return list(scope, new ListOptions(scope.name(), limit, Optional.of(cursor), true));
    }

    /** Without {@link ListOptions#values}, the records have no values. */
    public Page list(KeyPrefix scope, ListOptions options) throws RequestFailedException {
        List<KeyedRecord> records = new ArrayList<>();
        PageResult.Page page = checked(in(scope).page(options)::orThrow);
        for (ListedKey each : page.items()) {
            records.add(record(storedKey(scope, each.key()), each, options));
        }
        return new Page(records, page.cursor());
    }

    private static KeyedRecord record(Bytes key, ListedKey listed, ListOptions options) throws RequestFailedException {
        Value value = options.values()
                ? listed.value().orElseThrow(() -> RequestFailedException.of(ProblemBody.MALFORMED))
                : Value.raw(Bytes.EMPTY, Value.OCTET_STREAM);
        return new KeyedRecord(
                key,
                Record.of(value, listed.revision(), 0, listed.expiresMillis().orElse(Record.NEVER)));
    }

    @Override
    public Optional<WholeKey> collection(Bytes key, Optional<String> snapshot) throws RequestFailedException {
        return collection(key, snapshot, Long.MAX_VALUE);
    }

    /** @param maxBytes if the elements exceed it, no further page is read, and the result is empty */
    public Optional<WholeKey> collection(Bytes key, Optional<String> snapshot, long maxBytes)
            throws RequestFailedException {
        QuorateClient stored = stored();
        ElementSpool elements = new ElementSpool();
        ElementsResult first = stored.elementsWithTtls(key, snapshot, Elements.MAX_LIMIT);
        ElementsResult result = first;
        while (result instanceof ElementsResult.Page page
                && page.revision().equals(((ElementsResult.Page) first).revision())) {
            page.elements().forEach(elements::add);
            if (elements.bytes() > maxBytes) {
                elements.close();
                return Optional.empty();
            }
            if (page.cursor().isEmpty()) {
                long expiresMillis = page.expiresMillis().orElse(Record.NEVER);
                Record record = Record.of(page.summary().toValue(), page.revision(), 0, expiresMillis);
                return Optional.of(new WholeKey(key, record, Optional.of(elements)));
            }
            result = stored.elementsWithTtls(key, page.cursor(), Elements.MAX_LIMIT);
        }
        elements.close();
        return switch (result) {
            case ElementsResult.Missing _ -> Optional.empty();
            case ElementsResult.Page _ when snapshot.isEmpty() -> collection(key, Optional.of(NEW_SNAPSHOT), maxBytes);
            case ElementsResult.Page _ -> throw RequestFailedException.of(ProblemBody.MALFORMED);
            case ElementsResult.NotServed(Refusal why)
            when snapshot.map(NEW_SNAPSHOT::equals).orElse(why.is(Problem.BAD_REQUEST)) -> Optional.empty();
            case ElementsResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        };
    }

    /** Returns the result of each write. They are applied in any order, so their keys must be distinct. */
    public List<BulkResult> write(List<Write> writes) throws RequestFailedException {
        QuorateClient stored = stored();
        List<Command> small = writes.stream()
                .filter(each -> each.elements().isEmpty())
                .map(each -> each.command().get())
                .toList();
        Iterator<BulkResult> written = stored.bulkWrite(small).iterator();
        AtomicReference<@Nullable Refusal> failure = new AtomicReference<>();
        Iterator<BulkResult> uploaded = writes.stream()
                .filter(each -> each.elements().isPresent())
                .gather(Gatherers.mapConcurrent(CONCURRENT_UPLOADS, each -> upload(stored, each, failure)))
                .iterator();
        return writes.stream()
                .map(each -> each.elements().isEmpty() ? written.next() : uploaded.next())
                .toList();
    }

    /** @param failure an error that is not caused by one key; later uploads do not wait for the same error */
    private static BulkResult upload(QuorateClient stored, Write write, AtomicReference<@Nullable Refusal> failure) {
        Refusal earlier = failure.get();
        if (earlier != null) {
            return new BulkResult.NotApplied(earlier);
        }
        Command.Put put = (Command.Put) write.command().get();
        BulkResult result =
                stored.putCollection(put.key(), write.elements().orElseThrow(), put.condition(), put.lifetime());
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
