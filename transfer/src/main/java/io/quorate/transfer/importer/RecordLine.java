package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Element;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.api.json.ElementJson;
import io.quorate.platform.text.BytesMember;
import io.quorate.platform.text.JsonDocuments;
import io.quorate.platform.text.MalformedJsonException;
import io.quorate.transfer.collection.ElementSpool;
import io.quorate.transfer.collection.WholeKey;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes and decodes a record as a JSON object with the members {@code key} or {@code keyBase64}, {@code value} or
 * {@code valueBase64}, {@code contentType} (for raw values), {@code revision}, and {@code expiresMillis} (for keys with
 * a TTL).
 *
 * <p>A collection has {@code type} and {@code elements} instead of a value; releases before 0.3.0 reject these members. A
 * large one takes several lines, with {@code part} counting from 0 and {@code more} on all but the last.
 */
public final class RecordLine {
    /** The maximum line length: every byte of the largest key and value may be a six-character escape. */
    static final int MAX_BYTES = 6 * (Limits.MAX_VALUE_BYTES + Limits.MAX_KEY_BYTES) + 4_096;

    private static final String EXAMPLE = "; example of a record: {\"key\":\"a\",\"value\":\"1\"}";
    static final String IGNORE_HINT = " (add --ignore-extra to import without it)";

    static final Set<String> MEMBERS =
            Set.of("key", "keyBase64", "value", "valueBase64", "contentType", "revision", "expiresMillis");
    private static final Set<String> COLLECTION_MEMBERS =
            Set.of("key", "keyBase64", "type", "revision", "expiresMillis", "part", "more", "elements");

    private static final JsonMapper MAPPER = new JsonMapper();

    private RecordLine() {}

    private static final class InvalidRecordException extends Exception {
        InvalidRecordException(String reason) {
            super(reason);
        }
    }

    /** Writes the line of a string, or the lines of a collection. */
    public static void write(WholeKey whole, OutputStream out) throws IOException {
        int parts = whole.elements().map(ElementSpool::chunks).orElse(1);
        for (int part = 0; part < parts; part++) {
            ObjectNode line = MAPPER.createObjectNode();
            put(line, "key", whole.key());
            whole.elements()
                    .ifPresentOrElse(
                            all -> line.put("type", all.summary().type()),
                            () -> putValue(line, whole.record().value()));
            line.put("revision", whole.record().revision().toString());
            if (whole.record().expiresMillis() != Record.NEVER) {
                line.put("expiresMillis", whole.record().expiresMillis());
            }
            if (parts > 1) {
                line.put("part", part).put("more", part < parts - 1);
            }
            byte[] members = MAPPER.writeValueAsString(line).getBytes(StandardCharsets.UTF_8);
            out.write(members, 0, members.length - 1);
            // The mapper would copy a large element several times.
            if (whole.elements().isPresent()) {
                out.write(",\"elements\":".getBytes(StandardCharsets.UTF_8));
                out.write(ElementJson.write(whole.elements().get().chunk(part)).getBytes(StandardCharsets.UTF_8));
            }
            out.write('}');
            out.write('\n');
        }
    }

    /** Adds the bytes as a string, or as {@code <name>Base64} if they are not UTF-8. */
    static void put(ObjectNode object, String name, Bytes bytes) {
        bytes.asUtf8()
                .ifPresentOrElse(
                        text -> object.put(name, text),
                        () -> object.put(name + "Base64", Base64.getEncoder().encodeToString(bytes.toArray())));
    }

    static void putValue(ObjectNode object, Value value) {
        put(object, "value", value.bytes());
        if (value.form() == ValueForm.RAW) {
            object.put("contentType", value.contentType());
        }
    }

    static ParseResult read(Bytes line, Predicate<String> ignores) {
        try {
            if (line.length() > MAX_BYTES) {
                return read(JsonDocuments.only(JsonDocuments.ofElements(line)), ignores);
            }
            Optional<String> text = line.asUtf8();
            if (text.isEmpty()) {
                return new ParseResult.Malformed("invalid UTF-8");
            }
            if (text.get().isBlank()) {
                return new ParseResult.Blank();
            }
            return read(JsonDocuments.only(text.get()), ignores);
        } catch (MalformedJsonException malformed) {
            return new ParseResult.Malformed("not a JSON object: " + malformed.getMessage() + EXAMPLE);
        }
    }

    /** @param ignores decides whether an unknown member is ignored instead of rejected */
    static ParseResult read(JsonNode object, Predicate<String> ignores) {
        try {
            return object.has("elements")
                    ? part(given(object, COLLECTION_MEMBERS, ignores))
                    : new ParseResult.Parsed(record(given(object, MEMBERS, ignores), Optional.empty()));
        } catch (InvalidRecordException invalid) {
            return new ParseResult.Malformed(String.valueOf(invalid.getMessage()));
        }
    }

    private static JsonNode given(JsonNode object, Set<String> members, Predicate<String> ignores)
            throws InvalidRecordException {
        if (!object.isObject()) {
            throw new InvalidRecordException("not a JSON object" + EXAMPLE);
        }
        for (String name : object.propertyNames()) {
            if (!members.contains(name) && MEMBERS.contains(name)) {
                throw new InvalidRecordException("a record cannot have both elements and " + name);
            }
            if (!members.contains(name) && !ignores.test(name)) {
                throw new InvalidRecordException("unknown member '" + name + "'" + IGNORE_HINT + EXAMPLE);
            }
        }
        // Scripts write null for absent members. A null value has already been converted to the text "null".
        ObjectNode given = MAPPER.createObjectNode().setAll((ObjectNode) object);
        return given.removeNulls();
    }

    private static ParseResult part(JsonNode object) throws InvalidRecordException {
        String type = object.path("type").stringValue("");
        List<Element> elements = ElementJson.read(MAPPER.treeToValue(object.path("elements"), Object.class))
                .filter(all -> !all.isEmpty()
                        && all.stream().allMatch(each -> each.kind().type().equals(type)))
                .orElseThrow(
                        () -> new InvalidRecordException(
                                "type must be hash, list, set, zset or stream, and elements must be one or more of its elements"));
        JsonNode part = object.path("part");
        JsonNode more = object.path("more");
        if ((object.has("part") || object.has("more"))
                && !(part.isIntegralNumber() && part.canConvertToInt() && more.isBoolean())) {
            throw new InvalidRecordException("part must be an integer, and go together with more: true or false");
        }
        KeyedRecord record = record(object, Optional.of(new CollectionSummary(type, 0).toValue()));
        return new ParseResult.Part(record, elements, part.intValue(0), more.booleanValue(false));
    }

    private static KeyedRecord record(JsonNode object, Optional<Value> summary) throws InvalidRecordException {
        Bytes key = bytes(object, "key");
        if (key.isEmpty() || key.length() > Limits.MAX_KEY_BYTES) {
            throw new InvalidRecordException("a key must have 1 to " + Limits.MAX_KEY_BYTES + " bytes");
        }
        Value value = summary.isPresent() ? summary.get() : value(object);
        return new KeyedRecord(key, Record.of(value, revision(object), 0, expiresMillis(object)));
    }

    /** A value that is not a string is stored as its JSON text, as in a {@code PUT}. A key must be a string. */
    private static Bytes bytes(JsonNode object, String name) throws InvalidRecordException {
        return switch (BytesMember.of(object, name)) {
            case BytesMember.Present _
            when name.equals("key") && object.has(name) && !object.path(name).isString() ->
                throw new InvalidRecordException("key must be a string");
            case BytesMember.Present(Bytes bytes) -> bytes;
            case BytesMember.BothOrNeither _ ->
                throw new InvalidRecordException("exactly one of " + name + " and " + name + "Base64 is required");
            case BytesMember.NotBase64 _ -> throw new InvalidRecordException(name + "Base64 is not valid Base64");
            case BytesMember.UnpairedSurrogate _ ->
                throw new InvalidRecordException(name + " has an unpaired surrogate, which UTF-8 cannot encode");
        };
    }

    private static Value value(JsonNode object) throws InvalidRecordException {
        Bytes bytes = bytes(object, "value");
        JsonNode type = object.path("contentType");
        if (type.isMissingNode()) {
            return object.has("value") ? new Value(bytes, "", ValueForm.JSON) : Value.raw(bytes, Value.OCTET_STREAM);
        }
        if (!type.isString() || !Value.isStorableType(type.stringValue())) {
            throw new InvalidRecordException("contentType must be a string of at most " + Limits.MAX_CONTENT_TYPE_BYTES
                    + " printable ASCII characters");
        }
        return Value.raw(bytes, type.stringValue());
    }

    private static Revision revision(JsonNode object) throws InvalidRecordException {
        JsonNode revision = object.path("revision");
        return revision.isMissingNode()
                ? Revision.NONE
                : Revision.parse(revision.asString(""))
                        .orElseThrow(() -> new InvalidRecordException("revision must be a string such as 7-41"));
    }

    private static long expiresMillis(JsonNode object) throws InvalidRecordException {
        JsonNode expires = object.path("expiresMillis");
        if (expires.isMissingNode()) {
            return Record.NEVER;
        }
        if (!expires.canConvertToExactIntegral() || !expires.canConvertToLong() || expires.longValue() < 0) {
            throw new InvalidRecordException(
                    "expiresMillis must be an integer (milliseconds since 1970), not " + expires);
        }
        return expires.longValue();
    }
}
