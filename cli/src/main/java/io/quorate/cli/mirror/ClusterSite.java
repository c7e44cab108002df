package io.quorate.cli.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.Http;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.transfer.ParseResult;
import io.quorate.cli.transfer.RecordLine;
import io.quorate.client.QuorateClient;
import io.quorate.core.cluster.ClusterMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A {@link Site} backed by a running cluster.
 *
 * @param id the cluster's UUID when the mirror started
 */
public record ClusterSite(String id, ClusterClient http, QuorateClient client) implements Site {
    /** Fetches the cluster's ID, and verifies that its feature level supports mirroring. */
    public static ClusterSite of(ClusterClient http, QuorateClient client) throws RequestFailedException {
        return new ClusterSite(health(http).path("cluster").asString(""), http, client);
    }

    /** Requires the active controller, because a standby may not have applied a salvage yet. */
    private static JsonNode health(ClusterClient http) throws RequestFailedException {
        JsonNode health = http.controller("/health");
        if (!health.path("active").asBoolean(false)
                || health.path("clusterLevel").asInt(0) < ClusterMap.REGIONS_LEVEL) {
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
        JsonNode clock = health(http).path("wallMillis");
        return clock.isNumber() ? clock.asLong() - System.currentTimeMillis() : 0;
    }

    @Override
    public List<String> rollbacks() throws RequestFailedException {
        JsonNode health = health(http);
        if (!health.path("cluster").asString("").equals(id)) {
            throw Reconciler.stopped("A different cluster has replaced cluster " + id);
        }
        return health.path("rollbacks")
                .valueStream()
                .map(each -> each.asString(""))
                .toList();
    }

    @Override
    public List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException {
        List<Optional<Record>> records = new ArrayList<>();
        for (JsonNode item : batch(keys.stream().map(key -> item("get", key)).toList())) {
            records.add(
                    succeeded(item, Problem.KEY_NOT_FOUND) ? Optional.of(record((ObjectNode) item)) : Optional.empty());
        }
        return records;
    }

    private static Record record(ObjectNode item) throws RequestFailedException {
        long modifiedMillis = item.path("modifiedMillis").asLong(0);
        if (RecordLine.read(item.retain(RecordLine.MEMBERS))
                instanceof ParseResult.Parsed(KeyedRecord(Bytes _, Record read))) {
            return new Record(read.value(), read.revision(), modifiedMillis, read.expiresMillis(), "");
        }
        throw notUnderstood();
    }

    @Override
    public List<Optional<Revision>> write(List<Copy> copies) throws RequestFailedException {
        JsonNode items = batch(copies.stream().map(ClusterSite::item).toList());
        List<Optional<Revision>> revisions = new ArrayList<>();
        for (Copy copy : copies) {
            JsonNode item = items.get(revisions.size());
            Optional<Revision> now = copy.version().isEmpty()
                    ? Optional.of(Revision.NONE)
                    : Revision.parse(item.path("revision").asString(""));
            revisions.add(succeeded(item, Problem.CONDITION_FAILED) ? now : Optional.empty());
        }
        return revisions;
    }

    private static ObjectNode item(Copy copy) {
        ObjectNode item = item(copy.version().isPresent() ? "put" : "delete", copy.key());
        copy.version().ifPresent(record -> RecordLine.putValue(item, record.value()));
        copy.version()
                .map(Record::expiresMillis)
                .filter(millis -> millis != Record.NEVER)
                .ifPresent(millis -> item.put("expiresMillis", millis));
        return copy.expected().equals(Revision.NONE)
                ? item.put("ifNoneMatch", "*")
                : item.put("ifMatch", copy.expected().toString());
    }

    private static ObjectNode item(String operation, Bytes key) {
        ObjectNode item = JsonNodeFactory.instance.objectNode().put("op", operation);
        RecordLine.put(item, "key", key);
        return item;
    }

    private JsonNode batch(List<ObjectNode> items) throws RequestFailedException {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.putArray("items").addAll(items);
        JsonNode answers = http.batch(body.toString()).path("items");
        if (answers.size() != items.size()) {
            throw notUnderstood();
        }
        return answers;
    }

    /** False for the expected problem; any other is thrown. */
    private static boolean succeeded(JsonNode item, Problem expected) throws RequestFailedException {
        int status = item.path("status").asInt(0);
        if (status / 100 != 2 && status != expected.httpStatus()) {
            throw RequestFailedException.fromResponse(new Http.Reply.Response(status, item.toString()));
        }
        return status / 100 == 2;
    }

    private static RequestFailedException notUnderstood() {
        return RequestFailedException.unknownOutcome("The answer to a batch is not understood.");
    }
}
