package io.quorate.transfer.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.BulkResult;
import io.quorate.client.ElementsResult;
import io.quorate.client.ListOptions;
import io.quorate.client.PageResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.RecordsResult;
import io.quorate.client.Refusal;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.redis.transfer.Elements;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.WholeKey;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Reads and writes whole keys with the Java client. The calls throw what its retries could not fix. Thread-safe. */
public record ClusterKeys(QuorateClient client) implements ClusterReads {
    /** Each key with elements takes at least one request. */
    private static final int CONCURRENT_UPLOADS = 16;

    /** A put or a deletion. */
    public interface Write {
        /** Is called when the write is sent, so that a TTL starts then. */
        Command command();

        /** Replace the value of a put. */
        Optional<ElementSpool> elements();
    }

    @Override
    public List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException {
        return switch (client.getRecords(keys)) {
            case RecordsResult.Records(List<Optional<Record>> records) -> records;
            case RecordsResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        };
    }

    @Override
    public PageResult.Page list(ListOptions options) throws RequestFailedException {
        return switch (client.page(options)) {
            case PageResult.Page page
            when options.values()
                    && page.items().stream().anyMatch(item -> item.value().isEmpty()) ->
                throw RequestFailedException.of(ProblemBody.MALFORMED);
            case PageResult.Page page -> page;
            case PageResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        };
    }

    @Override
    public Optional<WholeKey> collection(Bytes key, Optional<String> snapshot) throws RequestFailedException {
        ElementSpool elements = new ElementSpool();
        ElementsResult first = client.elementsWithTtls(key, snapshot, Elements.MAX_LIMIT);
        ElementsResult result = first;
        while (result instanceof ElementsResult.Page page
                && page.revision().equals(((ElementsResult.Page) first).revision())) {
            page.elements().forEach(elements::add);
            if (page.cursor().isEmpty()) {
                long expiresMillis = page.expiresMillis().orElse(Record.NEVER);
                Record record = Record.of(page.summary().toValue(), page.revision(), 0, expiresMillis);
                return Optional.of(new WholeKey(key, record, Optional.of(elements)));
            }
            result = client.elementsWithTtls(key, page.cursor(), Elements.MAX_LIMIT);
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
    public List<BulkResult> write(List<? extends Write> writes) {
        List<Command> small = writes.stream()
                .filter(each -> each.elements().isEmpty())
                .map(Write::command)
                .toList();
        Iterator<BulkResult> written = small.isEmpty()
                ? Collections.emptyIterator()
                : client.bulkWrite(small).iterator();
        AtomicReference<@Nullable Refusal> failure = new AtomicReference<>();
        Iterator<BulkResult> uploaded = writes.stream()
                .filter(each -> each.elements().isPresent())
                .gather(Gatherers.mapConcurrent(CONCURRENT_UPLOADS, each -> upload(each, failure)))
                .iterator();
        return writes.stream()
                .map(each -> each.elements().isEmpty() ? written.next() : uploaded.next())
                .toList();
    }

    /** @param failure an error that is not caused by one key; later uploads do not wait for the same error */
    private BulkResult upload(Write write, AtomicReference<@Nullable Refusal> failure) {
        Refusal earlier = failure.get();
        if (earlier != null) {
            return new BulkResult.NotApplied(earlier);
        }
        Command.Put put = (Command.Put) write.command();
        BulkResult result =
                client.putCollection(put.key(), write.elements().orElseThrow(), put.condition(), put.lifetime());
        if (result instanceof BulkResult.Unknown(String detail)) {
            failure.set(Refusal.unreached(detail));
        } else if (result instanceof BulkResult.NotApplied(Refusal why) && !ProblemBody.isInvalidRequest(why)) {
            failure.set(why);
        }
        return result;
    }

    /** Writes a key without a TTL, and returns false unless it was {@link #unchanged}. */
    boolean replace(Bytes key, Revision expected, Value value) throws RequestFailedException {
        Command put = new Command.Put(key, value, unchanged(expected), Lifetime.FOREVER);
        return revision(client.bulkWrite(List.of(put)).getFirst()).isPresent();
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
