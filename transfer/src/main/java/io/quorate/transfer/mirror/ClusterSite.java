package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.client.BulkResult;
import io.quorate.client.Watch;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchOptions;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterKeys;
import io.quorate.transfer.key.DatabaseLimit;
import io.quorate.transfer.key.WholeKey;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * A {@link Site} backed by a running cluster.
 *
 * @param id the cluster's UUID when the mirror started
 * @param numbering of its databases at that time
 */
public record ClusterSite(String id, Numbering numbering, Cluster cluster) implements Site {
    /** Fetches the cluster's ID. */
    public static ClusterSite of(Cluster cluster) throws RequestFailedException {
        return new ClusterSite(health(cluster).path("cluster").asString(""), cluster.numbering(), cluster);
    }

    /** Names each changed key, and nothing for a heartbeat, until it throws {@link WatchEndedException}. */
    void watch(KeyPrefix scope, Consumer<Optional<Bytes>> changes) throws RequestFailedException {
        WatchOptions options = WatchOptions.of(scope.name()).withoutValues();
        try (Watch watch = cluster.keys().in(scope).watch(options)) {
            watch.forEach(event -> changes.accept(name(event).map(key -> ClusterKeys.storedKey(scope, key))));
        }
    }

    private static Optional<Bytes> name(WatchEvent event) {
        return event instanceof WatchEvent.Change change ? Optional.of(change.key()) : Optional.empty();
    }

    /** Requires the active controller, because a standby may not have applied a salvage yet. */
    private static JsonNode health(Cluster cluster) throws RequestFailedException {
        JsonNode health = cluster.controllers().json("/health");
        if (!health.path("active").asBoolean(false)
                || health.path("clusterLevel").asInt(0) == 0) {
            throw RequestFailedException.notApplied(
                    Problem.NOT_READY,
                    "The cluster of " + health.path("address").asString("a controller")
                            + " is still starting, or has nodes that are unreachable. Run"
                            + " 'quorate status' to list them.");
        }
        return health;
    }

    @Override
    public long aheadMillis() throws RequestFailedException {
        JsonNode clock = health(cluster).path("wallMillis");
        return clock.isNumber() ? clock.asLong() - System.currentTimeMillis() : 0;
    }

    @Override
    public List<String> rollbacks() throws RequestFailedException {
        JsonNode health = health(cluster);
        if (!health.path("cluster").asString("").equals(id)) {
            throw Reconciler.stopped("A different cluster has replaced cluster " + id);
        }
        // With other numbers, the keys of two databases would appear to have been deleted.
        if (!numbering.equals(cluster.numbering())) {
            throw RequestFailedException.notApplied(
                    Problem.INTERNAL,
                    "The mirror has stopped, because the sharded database of cluster " + id + " has another number now."
                            + " No data is lost. Start it again.");
        }
        return health.path("rollbacks").valueStream().map(JsonNode::asString).toList();
    }

    /** An internal record counts as absent, so that the markers in a ledger of release 0.6.0 are forgotten. */
    @Override
    public List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException {
        Iterator<Optional<Record>> records =
                cluster.keys().read(keys.stream().filter(Key::isKey).toList()).iterator();
        return keys.stream()
                .map(key -> Key.isKey(key) ? records.next().map(ClusterSite::asCopied) : Optional.<Record>empty())
                .toList();
    }

    /** A copy of a JSON value that is not UTF-8 is stored as raw bytes, and the two must compare equal. */
    static Record asCopied(Record record) {
        Value value = record.value();
        if (value.form() == ValueForm.RAW || value.bytes().isUtf8()) {
            return record;
        }
        Value raw = Value.raw(value.bytes(), Value.OCTET_STREAM);
        return record.withValue(raw).withOrigin("");
    }

    @Override
    public List<Optional<Revision>> write(List<Copy> copies) throws RequestFailedException {
        List<Optional<Revision>> revisions = new ArrayList<>();
        for (BulkResult result :
                cluster.keys().write(copies.stream().map(Copy::toWrite).toList())) {
            revisions.add(revisionOf(copies.get(revisions.size()), result));
        }
        return revisions;
    }

    @Override
    public Map<Database, DatabaseLimit> evicting() {
        return cluster.evicting();
    }

    @Override
    public Optional<WholeKey> readCollection(Bytes key, long maxBytes) throws RequestFailedException {
        return cluster.keys().collection(key, Optional.empty(), maxBytes);
    }

    private Optional<Revision> revisionOf(Copy copy, BulkResult result) throws RequestFailedException {
        // Reported as a conflict, the mirror's own write could later be mistaken for a client's.
        if (result instanceof BulkResult.ConditionFailed(boolean inDoubt) && inDoubt) {
            throw RequestFailedException.unknownOutcome("The response to a write was lost.");
        }
        Optional<Revision> written = ClusterKeys.revision(result);
        if (copy.version().isEmpty()) {
            return written.map(_ -> Revision.NONE);
        }
        // A large document is validated by a long request, whose response lacks the revision.
        return copy.elements().isPresent() && written.equals(Optional.of(Revision.NONE))
                ? read(List.of(copy.key())).getFirst().map(Record::revision)
                : written;
    }
}
