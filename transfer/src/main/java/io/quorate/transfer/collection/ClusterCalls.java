package io.quorate.transfer.collection;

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
import java.util.List;
import java.util.Optional;

/** The calls of the Java client with which commands copy keys. They throw what its retries could not fix. */
public final class ClusterCalls {
    /** The cursor that asks for a new snapshot. Before release 0.5.0, it is invalid. */
    public static final String SNAPSHOT = "snapshot";

    /** How often a collection is read that keeps changing. */
    public static final int MAX_ATTEMPTS = 5;

    private ClusterCalls() {}

    public static List<Optional<Record>> read(QuorateClient client, List<Bytes> keys) throws RequestFailedException {
        return switch (client.getRecords(keys)) {
            case RecordsResult.Records(List<Optional<Record>> records) -> records;
            case RecordsResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        };
    }

    public static PageResult.Page list(QuorateClient client, ListOptions options) throws RequestFailedException {
        return switch (client.page(options)) {
            case PageResult.Page page
            when options.values()
                    && page.items().stream().anyMatch(item -> item.value().isEmpty()) ->
                throw RequestFailedException.of(ProblemBody.MALFORMED);
            case PageResult.Page page -> page;
            case PageResult.NotServed(Refusal why) -> throw RequestFailedException.of(why);
        };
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

    /** @param expected {@link Revision#NONE} if the key must not exist */
    public static Condition unchanged(Revision expected) {
        return expected.equals(Revision.NONE) ? new Condition.Absent() : new Condition.AnyOf(List.of(expected));
    }

    /** Writes a key without a TTL, and returns false unless it was {@link #unchanged}. */
    public static boolean replace(QuorateClient client, Bytes key, Revision expected, Value value)
            throws RequestFailedException {
        Command put = new Command.Put(key, value, unchanged(expected), Lifetime.FOREVER);
        return revision(client.bulkWrite(List.of(put)).getFirst()).isPresent();
    }

    /**
     * Reads one version of a whole collection. Returns empty if the key holds no collection, or if that
     * keeps changing and the cluster has no snapshots.
     *
     * @param snapshot the cursor of a listing's snapshot. Without one, a collection that changes gets its own
     */
    public static Optional<WholeKey> collection(QuorateClient client, Bytes key, Optional<String> snapshot)
            throws RequestFailedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            boolean opens = snapshot.isEmpty() && attempt == 1;
            ElementSpool elements = new ElementSpool();
            ElementsResult first =
                    client.elementsWithTtls(key, opens ? Optional.of(SNAPSHOT) : snapshot, Elements.MAX_LIMIT);
            ElementsResult result = first;
            while (result instanceof ElementsResult.Page page
                    && page.revision().equals(((ElementsResult.Page) first).revision())) {
                page.elements().forEach(elements::add);
                if (page.cursor().isEmpty()) {
                    Record record = Record.of(
                            page.summary().toValue(),
                            page.revision(),
                            0,
                            page.expiresMillis().orElse(Record.NEVER));
                    return Optional.of(new WholeKey(key, record, Optional.of(elements)));
                }
                result = client.elementsWithTtls(key, page.cursor(), Elements.MAX_LIMIT);
            }
            elements.close();
            if (!opens && result instanceof ElementsResult.NotServed(Refusal why) && !why.is(Problem.BAD_REQUEST)) {
                throw RequestFailedException.of(why);
            } else if (!opens && !(result instanceof ElementsResult.Page)) {
                break;
            }
        }
        return Optional.empty();
    }
}
