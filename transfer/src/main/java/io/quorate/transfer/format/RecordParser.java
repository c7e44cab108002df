package io.quorate.transfer.format;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Element;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.json.ElementJson;
import io.quorate.core.key.Key;
import io.quorate.http.kv.BatchOperation;
import io.quorate.http.kv.ValueMembers;
import io.quorate.http.message.ProblemException;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses the objects of a {@link RecordLine}, and writes their keys to a target. It joins the consecutive parts of a collection,
 * and rejects one that lacks a part. Not thread-safe.
 */
final class RecordParser {
    /** The maximum line length: every byte of the largest key and value may be a six-character escape. */
    static final int MAX_BYTES = 6 * (Limits.MAX_VALUE_BYTES + Limits.MAX_KEY_BYTES) + 4_096;

    static final String EXAMPLE = "; example of a record: {\"key\":\"a\",\"value\":\"1\"}";
    static final String IGNORE_HINT = " (add --ignore-extra to import without it)";
    static final Set<String> MEMBERS =
            Set.of("db", "key", "keyBase64", "value", "valueBase64", "contentType", "revision", "expiresMillis");

    private static final Set<String> COLLECTION_MEMBERS =
            Set.of("db", "key", "keyBase64", "type", "revision", "expiresMillis", "part", "more", "elements");

    /** @param head what all parts have in common */
    private record OpenCollection(String location, Item.Key head, ElementSpool elements) {}

    private final KeyTarget target;
    private final Predicate<String> ignores;
    private @Nullable OpenCollection open;

    /** The first part that the open collection lacks. */
    private int nextPart;

    private boolean hasGap;

    /** @param ignores decides whether an unknown member is ignored instead of rejected */
    RecordParser(KeyTarget target, Predicate<String> ignores) {
        this.target = target;
        this.ignores = ignores;
    }

    void read(String location, JsonNode object) throws IOException, CommandFailedException {
        try {
            if (object.has("elements")) {
                readPart(location, given(object, COLLECTION_MEMBERS));
            } else if (object.has(RecordLine.FUNCTIONS)) {
                write(location, Item.Libraries.of(ValueMembers.bytes(object, "functions", RecordLine.FUNCTIONS)));
            } else if (object.has(RecordLine.INDEXES)) {
                require(object.hasNonNull("db"), RecordLine.INDEXES + " requires db");
                write(
                        location,
                        Item.Indexes.of(
                                BatchOperation.database(object).orElse(Item.UNNUMBERED),
                                ValueMembers.bytes(object, "indexes", RecordLine.INDEXES)));
            } else {
                write(location, record(given(object, MEMBERS), Optional.empty()));
            }
        } catch (ProblemException invalid) {
            String reason = invalid.detail().replaceFirst("\\.$", "");
            write(location, Item.malformed(Character.toLowerCase(reason.charAt(0)) + reason.substring(1)));
        }
    }

    /** Writes an item that is no part of a collection. */
    void write(String location, Item item) throws IOException, CommandFailedException {
        finish();
        target.write(location, item);
    }

    /** Rejects a collection that is still open. Call it at the end of the input. */
    void finish() throws IOException, CommandFailedException {
        OpenCollection collection = open;
        open = null;
        if (collection != null) {
            collection.elements().close();
            target.write(
                    collection.location(),
                    Item.malformed("the collection "
                            + Key.printable(collection.head().whole().key()) + " is incomplete: part " + nextPart
                            + " is missing or out of order"));
        }
    }

    private void readPart(String location, JsonNode object) throws IOException, CommandFailedException {
        String type = object.path("type").stringValue("");
        List<Element> elements = ElementJson.read(
                        JsonMapper.shared().treeToValue(object.path("elements"), Object.class))
                .filter(all -> ElementSpool.areOfType(all, type))
                .orElseThrow(
                        () -> ProblemException.badRequest(
                                "type must be hash, list, set, zset or stream, and elements must be one or more of its elements"));
        JsonNode part = object.path("part");
        JsonNode more = object.path("more");
        require(
                !(object.has("part") || object.has("more"))
                        || (part.isIntegralNumber() && part.canConvertToInt() && more.isBoolean()),
                "part must be an integer, and go together with more: true or false");
        Item.Key head = record(object, Optional.of(new CollectionSummary(type, 0).toValue()));
        OpenCollection collection = open;
        if (collection == null || part.intValue(0) <= 0 || !collection.head().equals(head)) {
            finish();
            collection = new OpenCollection(location, head, new ElementSpool());
            open = collection;
            nextPart = 0;
            hasGap = false;
        }
        hasGap |= part.intValue(0) != nextPart;
        nextPart += hasGap ? 0 : 1;
        elements.forEach(collection.elements()::add);
        if (!more.booleanValue(false) && hasGap) {
            finish();
        } else if (!more.booleanValue(false)) {
            open = null;
            target.write(
                    collection.location(),
                    new Item.Key(head.database(), head.whole().with(collection.elements())));
        }
    }

    private JsonNode given(JsonNode object, Set<String> members) {
        require(object.isObject(), "not a JSON object" + EXAMPLE);
        for (String name : object.propertyNames()) {
            if (!members.contains(name)) {
                require(!MEMBERS.contains(name), "a record cannot have both elements and " + name);
                require(ignores.test(name), "unknown member '" + name + "'" + IGNORE_HINT + EXAMPLE);
            }
        }
        // Scripts write null for absent members. A null value has already been converted to the text "null".
        return ((ObjectNode) object).removeNulls();
    }

    private static Item.Key record(JsonNode object, Optional<Value> summary) {
        Bytes key = ValueMembers.key(object);
        require(key.length() <= Limits.MAX_KEY_BYTES, "a key must have at most " + Limits.MAX_KEY_BYTES + " bytes");
        Value value = summary.orElseGet(() -> ValueMembers.value(object));
        Record record = Record.of(value, revision(object), 0, expiresMillis(object));
        return new Item.Key(
                BatchOperation.database(object).orElse(Item.UNNUMBERED), new WholeKey(key, record, Optional.empty()));
    }

    private static Revision revision(JsonNode object) {
        JsonNode revision = object.path("revision");
        return revision.isMissingNode()
                ? Revision.NONE
                : Revision.parse(revision.asString(""))
                        .orElseThrow(() -> ProblemException.badRequest("revision must be a string such as 7-41"));
    }

    private static long expiresMillis(JsonNode object) {
        JsonNode expires = object.path("expiresMillis");
        if (expires.isMissingNode()) {
            return Record.NEVER;
        }
        if (!expires.canConvertToExactIntegral() || !expires.canConvertToLong() || expires.longValue() < 0) {
            throw ProblemException.badRequest(
                    "expiresMillis must be an integer (milliseconds since 1970), not " + expires);
        }
        return expires.longValue();
    }

    private static void require(boolean isValid, String reason) {
        if (!isValid) {
            throw ProblemException.badRequest(reason);
        }
    }
}
