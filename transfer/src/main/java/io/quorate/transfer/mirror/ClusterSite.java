package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.client.BulkResult;
import io.quorate.client.QuorateClient;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.core.redis.StagingKeys;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.collection.ClusterCalls;
import io.quorate.transfer.collection.EvictingDatabase;
import io.quorate.transfer.collection.WholeKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * A {@link Site} backed by a running cluster.
 *
 * @param id the cluster's UUID when the mirror started
 */
public record ClusterSite(String id, AdminClient controllers, QuorateClient client) implements Site {
    /** Fetches the cluster's ID, and verifies that its feature level supports mirroring. */
    public static ClusterSite of(AdminClient controllers, QuorateClient client) throws RequestFailedException {
        return new ClusterSite(health(controllers).path("cluster").asString(""), controllers, client);
    }

    /** Requires the active controller, because a standby may not have applied a salvage yet. */
    private static JsonNode health(AdminClient controllers) throws RequestFailedException {
        JsonNode health = controllers.json("/health");
        if (!health.path("active").asBoolean(false)
                || health.path("clusterLevel").asInt(0) < FeatureLevel.V0_2) {
            throw RequestFailedException.notApplied(
                    Problem.NOT_READY,
                    "The cluster of " + health.path("address").asString("a controller")
                            + " is still starting, or has nodes that are unreachable or run an older release. Run"
                            + " 'quorate status' to list them.");
        }
        return health;
    }

    @Override
    public long aheadMillis() throws RequestFailedException {
        JsonNode clock = health(controllers).path("wallMillis");
        return clock.isNumber() ? clock.asLong() - System.currentTimeMillis() : 0;
    }

    @Override
    public List<String> rollbacks() throws RequestFailedException {
        JsonNode health = health(controllers);
        if (!health.path("cluster").asString("").equals(id)) {
            throw Reconciler.stopped("A different cluster has replaced cluster " + id);
        }
        return health.path("rollbacks").valueStream().map(JsonNode::asString).toList();
    }

    /** A reserved key or an unfinished upload counts as absent. */
    @Override
    public List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException {
        List<Optional<Record>> records = ClusterCalls.read(client, keys);
        return IntStream.range(0, keys.size())
                .mapToObj(index -> records.get(index)
                        .filter(record -> isListed(keys.get(index), record))
                        .map(ClusterSite::asCopied))
                .toList();
    }

    private static boolean isListed(Bytes key, Record record) {
        return !ReservedKeys.matches(key)
                && !(StagingKeys.matches(key)
                        && CollectionSummary.of(record.value()).isPresent());
    }

    /** A copy of a JSON value that is not UTF-8 is stored as raw bytes, and the two must compare equal. */
    static Record asCopied(Record record) {
        Value value = record.value();
        if (value.form() == ValueForm.RAW || value.bytes().asUtf8().isPresent()) {
            return record;
        }
        Value raw = Value.raw(value.bytes(), Value.OCTET_STREAM);
        return record.withValue(raw).withOrigin("");
    }

    @Override
    public List<Optional<Revision>> write(List<Copy> copies) throws RequestFailedException {
        List<Optional<Revision>> revisions = new ArrayList<>();
        for (BulkResult result :
                client.bulkWrite(copies.stream().map(ClusterSite::command).toList())) {
            boolean deletion = copies.get(revisions.size()).version().isEmpty();
            revisions.add(revisionOf(result).map(revision -> deletion ? Revision.NONE : revision));
        }
        return revisions;
    }

    @Override
    public Map<Integer, EvictingDatabase> evicting() {
        return EvictingDatabase.fetch(controllers);
    }

    @Override
    public Optional<WholeKey> readCollection(Bytes key) throws RequestFailedException {
        return ClusterCalls.collection(client, key, Optional.empty());
    }

    @Override
    public Optional<Revision> writeCollection(Copy copy, Iterable<Element> elements) throws RequestFailedException {
        Command.Put put = (Command.Put) command(copy);
        Optional<Revision> written =
                revisionOf(client.putCollection(put.key(), elements, put.condition(), put.lifetime()));
        // A large document is validated by a long request, whose response lacks the revision.
        return written.equals(Optional.of(Revision.NONE))
                ? read(List.of(put.key())).getFirst().map(Record::revision)
                : written;
    }

    private static Optional<Revision> revisionOf(BulkResult result) throws RequestFailedException {
        // Reported as a conflict, the mirror's own write could later be mistaken for a client's.
        if (result instanceof BulkResult.ConditionFailed(boolean inDoubt) && inDoubt) {
            throw RequestFailedException.unknownOutcome("The response to a write was lost.");
        }
        return ClusterCalls.revision(result);
    }

    private static Command command(Copy copy) {
        Condition unchanged = ClusterCalls.unchanged(copy.expected());
        if (copy.version().isEmpty()) {
            return new Command.Delete(copy.key(), unchanged);
        }
        Record record = copy.version().get();
        Lifetime expiry =
                record.expiresMillis() == Record.NEVER ? Lifetime.FOREVER : new Lifetime.Until(record.expiresMillis());
        return new Command.Put(copy.key(), record.value(), unchanged, expiry);
    }
}
