package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.http.message.ProblemException;
import io.quorate.platform.text.MalformedJsonException;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/** Extracts the value from a body {@code {"value": …}} without building a tree. */
final class JsonValue {
    private static final String NOT_AN_ENVELOPE =
            "A JSON body must be an object whose only member is \"value\", for example {\"value\":\"hello\"}. To"
                    + " store the document itself, add ?raw=true.";
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();
    private static final int BYTE_ORDER_MARK_BYTES = 3;

    private JsonValue() {}

    /** Returns the bytes to store: the UTF-8 encoding of a string, or the verbatim JSON text of any other value. */
    static Bytes in(Bytes body) {
        byte[] text = withoutByteOrderMark(body).toArray();
        if (!isUtf8(text)) {
            throw ProblemException.badRequest("The JSON body is not well-formed UTF-8.");
        }
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            return read(parser, text);
        } catch (JacksonException malformed) {
            throw ProblemException.badRequest("The JSON body is malformed: "
                    + ProblemException.abbreviate(MalformedJsonException.reason(malformed)) + ". " + NOT_AN_ENVELOPE);
        }
    }

    private static Bytes read(JsonParser parser, byte[] text) {
        if (parser.nextToken() != JsonToken.START_OBJECT || !"value".equals(parser.nextName())) {
            throw ProblemException.badRequest(NOT_AN_ENVELOPE);
        }
        Optional<Bytes> value = content(parser, text);
        if (parser.nextToken() != JsonToken.END_OBJECT || parser.nextToken() != null) {
            throw ProblemException.badRequest(NOT_AN_ENVELOPE);
        }
        return value.orElseThrow(() -> ProblemException.badRequest(
                "The value contains an unpaired surrogate, which cannot be encoded as UTF-8."));
    }

    /** Returns empty for a string that cannot be encoded as UTF-8. */
    private static Optional<Bytes> content(JsonParser parser, byte[] text) {
        if (parser.nextToken() == JsonToken.VALUE_STRING) {
            String string = parser.getString();
            return hasLoneSurrogate(string) ? Optional.empty() : Optional.of(Bytes.utf8(string));
        }
        int from = (int) parser.currentTokenLocation().getByteOffset();
        parser.skipChildren();
        parser.finishToken();
        int to = (int) parser.currentLocation().getByteOffset();
        return Optional.of(Bytes.copyOf(text, from, to - from));
    }

    static Bytes withoutByteOrderMark(Bytes body) {
        boolean marked = body.length() >= BYTE_ORDER_MARK_BYTES
                && body.at(0) == (byte) 0xEF
                && body.at(1) == (byte) 0xBB
                && body.at(2) == (byte) 0xBF;
        return marked ? body.view(BYTE_ORDER_MARK_BYTES, body.length()) : body;
    }

    /** Also rejects UTF-16 and UTF-32, which contain zero bytes and which the parser would auto-detect. */
    private static boolean isUtf8(byte[] text) {
        for (byte b : text) {
            if (b == 0) {
                return false;
            }
        }
        return Bytes.wrap(text).isUtf8();
    }

    static boolean hasLoneSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isHighSurrogate(c) && i + 1 < text.length() && Character.isLowSurrogate(text.charAt(i + 1))) {
                i++;
            } else if (Character.isSurrogate(c)) {
                return true;
            }
        }
        return false;
    }
}
