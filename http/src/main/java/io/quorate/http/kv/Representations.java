package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.core.key.Key;
import io.quorate.core.redis.CommandException;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.ResponseJson;
import io.quorate.platform.heap.HeapLimits;
import io.quorate.platform.text.JsonDocuments;
import io.quorate.platform.text.MalformedJsonException;
import io.quorate.platform.text.TextDecoding;
import io.quorate.redis.json.Meter;
import io.quorate.redis.json.Parser;
import io.vertx.core.http.HttpHeaders;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;

/** The two HTTP representations of a value: a member of a JSON object, or the raw body. */
public final class Representations {
    private Representations() {}

    /** How to interpret the body of a write. */
    record BodyFormat(ValueForm form, String contentType) {}

    /** @param raw whether the client asked to store the body verbatim */
    static BodyFormat bodyFormat(Exchange exchange, boolean raw) {
        String contentType = exchange.header(HttpHeaders.CONTENT_TYPE);
        String contentEncoding = exchange.header(HttpHeaders.CONTENT_ENCODING);
        if (exchange.header(HttpHeaders.CONTENT_RANGE) != null) {
            throw ProblemException.badRequest(
                    "Content-Range is not supported: values are written as a whole. Nothing was written.");
        }
        if (contentEncoding != null && !contentEncoding.equalsIgnoreCase("identity")) {
            throw ProblemException.badRequest("Content-Encoding " + ProblemException.abbreviate(contentEncoding)
                    + " is not supported. Send the body unencoded.");
        }
        if (!raw && contentType != null && MediaTypes.isJson(contentType)) {
            if (MediaTypes.hasUnsupportedCharset(contentType)) {
                throw ProblemException.badRequest("A JSON body must use the charset UTF-8.");
            }
            return new BodyFormat(ValueForm.JSON, "");
        }
        String stored = MediaTypes.stored(contentType);
        if (!Value.isStorableType(stored)) {
            throw ProblemException.badRequest(
                    "Content-Type must be at most " + Limits.MAX_CONTENT_TYPE_BYTES + " printable ASCII characters.");
        }
        return new BodyFormat(ValueForm.RAW, stored);
    }

    public static Value value(BodyFormat bodyFormat, Bytes body, int maxValueBytes) {
        Bytes content = bodyFormat.form() == ValueForm.RAW ? body : JsonValue.in(body);
        return checked(new Value(content, bodyFormat.contentType(), bodyFormat.form()), maxValueBytes);
    }

    /** Parses a body that must be an object with no other members than these. */
    static JsonNode object(Bytes body, Set<String> members, String usage) {
        try {
            JsonNode document = JsonDocuments.only(TextDecoding.decode(body));
            if (!document.isObject() || !members.containsAll(document.propertyNames())) {
                throw ProblemException.badRequest(usage);
            }
            return document;
        } catch (MalformedJsonException malformed) {
            throw ProblemException.badRequest("The JSON body is malformed: "
                    + ProblemException.abbreviate(String.valueOf(malformed.getMessage())) + ". " + usage);
        } catch (IOException noText) {
            throw ProblemException.badRequest("The JSON body is not well-formed UTF-8. " + usage);
        }
    }

    /** Returns the value as it is stored, or rejects the request. */
    static Value checked(Value given, int maxValueBytes) {
        Value value = given.isDocument() ? document(given.bytes()) : given;
        if (value.contentType().equals(CollectionSummary.CONTENT_TYPE)) {
            throw ProblemException.badRequest("The content type " + CollectionSummary.CONTENT_TYPE
                    + " marks the summary of a Redis collection, which cannot be stored. To copy collections, use"
                    + " export, import or mirror.");
        }
        if (value.bytes().length() > maxValueBytes) {
            throw tooLarge(maxValueBytes);
        }
        return value;
    }

    private static Value document(Bytes json) {
        try {
            return Value.raw(
                    Parser.canonical(JsonValue.withoutByteOrderMark(json), new Meter())
                            .compact(),
                    Value.DOCUMENT);
        } catch (CommandException invalid) {
            throw ProblemException.badRequest("The JSON document is invalid: " + invalid.getMessage() + ".");
        }
    }

    public static ProblemException tooLarge(int maxValueBytes) {
        return ProblemException.of(
                Problem.VALUE_TOO_LARGE,
                "The value exceeds the limit of " + maxValueBytes
                        + switch (maxValueBytes) {
                            case Limits.MAX_STRING_BYTES -> " bytes.";
                            case Limits.MAX_LARGE_VALUE_BYTES ->
                                " bytes. A larger one needs a heap of twelve times its size (QUORATE_JAVA_OPTS=-Xmx) and a MAX_VALUE_BYTES that allows it.";
                            case Limits.MAX_VALUE_BYTES ->
                                " bytes (MAX_VALUE_BYTES). If that setting is higher, write the value with PUT /kv/{key}.";
                            default ->
                                maxValueBytes == HeapLimits.MAX_ARGUMENT_BYTES
                                        ? " bytes that this worker's heap allows. Raise it with QUORATE_JAVA_OPTS=-Xmx."
                                        : " bytes (MAX_VALUE_BYTES).";
                        });
    }

    static ValueForm responseForm(Value value, MediaTypes.Preference preference) {
        return switch (preference) {
            case JSON -> ValueForm.JSON;
            case BYTES -> ValueForm.RAW;
            case STORED -> value.form();
        };
    }

    static void respondWithBytes(Exchange exchange, Value value, MediaTypes.Preference preference) {
        // A stored value must never execute as a page of this origin.
        exchange.with("Content-Security-Policy", "default-src 'none'; sandbox")
                .end(200, rawType(value, preference), value.bytes());
    }

    private static String rawType(Value value, MediaTypes.Preference preference) {
        boolean known = preference == MediaTypes.Preference.STORED
                && !value.contentType().isBlank()
                && Value.isStorableType(value.contentType());
        return known ? value.contentType() : MediaTypes.OCTET_STREAM;
    }

    static void write(JsonGenerator json, Bytes key, Record record) {
        ResponseJson.key(json, key);
        Bytes bytes = record.value().bytes();
        if (bytes.length() > Limits.MAX_VALUE_BYTES && hasControlCharacters(bytes)) {
            // Escaping could make it six times as long.
            json.writeBinaryProperty("valueBase64", bytes.toArray());
        } else {
            ResponseJson.bytes(json, "value", bytes);
        }
        writeVersion(json, record);
    }

    private static boolean hasControlCharacters(Bytes bytes) {
        return IntStream.range(0, bytes.length())
                .map(bytes::at)
                .anyMatch(next -> next >= 0 && next < ' ' && "\n\r\t".indexOf(next) < 0);
    }

    /** Writes everything that a client needs to store the record again. */
    public static void writeRecord(JsonGenerator json, Bytes key, Record record) {
        write(json, key, record);
        writeContentType(json, record.value());
    }

    /** Writes the content type if the value is raw, and the type and length if it is the summary of a collection. */
    public static void writeContentType(JsonGenerator json, Value value) {
        if (value.form() == ValueForm.RAW) {
            json.writeStringProperty("contentType", value.contentType());
            writeSummary(json, value);
        }
    }

    public static void writeSummary(JsonGenerator json, Value value) {
        CollectionSummary.of(value).ifPresent(summary -> {
            json.writeObjectPropertyStart("collection");
            json.writeStringProperty("type", summary.type());
            json.writeNumberProperty("length", summary.length());
            json.writeEndObject();
        });
    }

    /** Returns the error for reading the value as a string; empty unless it is the summary of a collection. */
    static Optional<ProblemException> wrongType(Bytes key, Value value) {
        return CollectionSummary.of(value)
                .map(summary -> ProblemException.badRequest("Key '" + Key.text(key) + "' holds a "
                        + (summary.isChunked()
                                ? summary.type() + " of " + summary.length()
                                        + " bytes in chunks, which this response cannot contain. GET"
                                        + " /kv/{key} returns as much as the worker's heap"
                                        + " (QUORATE_JAVA_OPTS=-Xmx) and the Java client's"
                                        + " maxResponseBytes allow. Read more with GET"
                                        + " /collections/{key} or GETRANGE."
                                : summary.type()
                                        + ", not a string. Read it with GET /collections/{key} or with"
                                        + " Redis commands.")));
    }

    /** The length of the longest string that a response may contain. */
    static long maxStringBytes(Exchange exchange) {
        String accepted = String.valueOf(exchange.header(KvHeaders.MAX_BYTES));
        return accepted.matches("\\d{1,10}")
                ? Math.min(Long.parseLong(accepted), HeapLimits.MAX_ARGUMENT_BYTES)
                : HeapLimits.MAX_ARGUMENT_BYTES;
    }

    /** Writes the revision and the expiry time. */
    public static void writeVersion(JsonGenerator json, Record record) {
        json.writeStringProperty("revision", record.revision().toString());
        if (record.expiresMillis() != Record.NEVER) {
            json.writeNumberProperty("expiresMillis", record.expiresMillis());
        }
    }
}
