package io.quorate.server.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.MediaTypes;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.ResponseJson;
import io.vertx.core.http.HttpHeaders;
import tools.jackson.core.JsonGenerator;

/** How values travel: as a member of a JSON object or as the body itself. */
public final class ValueForms {
    private ValueForms() {}

    /** How the body of a write is to be read. */
    record Plan(ValueForm form, String contentType) {}

    /**
     * How the body of a write is to be taken.
     *
     * @param raw whether the client asked for the body to be stored as it is
     */
    static Plan plan(Exchange exchange, boolean raw) {
        String contentType = exchange.header(HttpHeaders.CONTENT_TYPE);
        String contentEncoding = exchange.header(HttpHeaders.CONTENT_ENCODING);
        if (exchange.header(HttpHeaders.CONTENT_RANGE) != null) {
            throw ProblemException.badRequest(
                    "Content-Range is not supported: a value is written as a whole. Nothing was written.");
        }
        if (contentEncoding != null && !contentEncoding.equalsIgnoreCase("identity")) {
            throw ProblemException.badRequest("Content-Encoding " + ProblemException.abbreviate(contentEncoding)
                    + " is not supported: send the body as it is to be stored.");
        }
        if (!raw && contentType != null && MediaTypes.isJson(contentType)) {
            if (MediaTypes.hasUnsupportedCharset(contentType)) {
                throw ProblemException.badRequest("JSON is UTF-8; another charset is not supported.");
            }
            return new Plan(ValueForm.JSON, "");
        }
        String stored = MediaTypes.stored(contentType);
        if (!Value.isStorableType(stored)) {
            throw ProblemException.badRequest("The Content-Type is longer than " + Limits.MAX_CONTENT_TYPE_BYTES
                    + " characters or has some that are not printable ASCII.");
        }
        return new Plan(ValueForm.RAW, stored);
    }

    /** Reads the value off a body. */
    static Value value(Plan plan, Bytes body, int maxValueBytes) {
        Bytes content = plan.form() == ValueForm.RAW ? body : JsonValue.in(body);
        return checked(new Value(content, plan.contentType(), plan.form()), maxValueBytes);
    }

    /** Returns the value, or refuses the request when it is too long. */
    static Value checked(Value value, int maxValueBytes) {
        if (value.bytes().length() > maxValueBytes) {
            throw tooLarge(maxValueBytes);
        }
        return value;
    }

    public static ProblemException tooLarge(int maxValueBytes) {
        return ProblemException.of(
                Problem.VALUE_TOO_LARGE, "The longest value has " + maxValueBytes + " bytes (MAX_VALUE_BYTES).");
    }

    /** The form in which a client gets the value. */
    static ValueForm responseForm(Value value, MediaTypes.Preference wanted) {
        return switch (wanted) {
            case JSON -> ValueForm.JSON;
            case BYTES -> ValueForm.RAW;
            case STORED -> value.form();
        };
    }

    /** Answers with the bytes of the value. */
    static void respondWithBytes(Exchange exchange, Value value, MediaTypes.Preference wanted) {
        // Whatever a client stored is not to run as a page of this server.
        exchange.with("Content-Security-Policy", "default-src 'none'; sandbox")
                .end(200, rawType(value, wanted), value.bytes());
    }

    private static String rawType(Value value, MediaTypes.Preference wanted) {
        boolean known = wanted == MediaTypes.Preference.STORED
                && !value.contentType().isBlank()
                && Value.isStorableType(value.contentType());
        return known ? value.contentType() : MediaTypes.OCTET_STREAM;
    }

    static void write(JsonGenerator json, Bytes key, Record record) {
        ResponseJson.bytes(json, "key", key);
        ResponseJson.bytes(json, "value", record.value().bytes());
        writeVersion(json, record);
    }

    /** Writes all of a record that a client needs to store the same one again. */
    static void writeRecord(JsonGenerator json, Bytes key, Record record) {
        write(json, key, record);
        writeContentType(json, record.value());
    }

    /** Writes the type of a value that was stored as bytes. */
    public static void writeContentType(JsonGenerator json, Value value) {
        if (value.form() == ValueForm.RAW) {
            json.writeStringProperty("contentType", value.contentType());
        }
    }

    /** Writes what tells this version of a key from others. */
    public static void writeVersion(JsonGenerator json, Record record) {
        json.writeStringProperty("revision", record.revision().toString());
        if (record.expiresMillis() != Record.NEVER) {
            json.writeNumberProperty("expiresMillis", record.expiresMillis());
        }
    }
}
