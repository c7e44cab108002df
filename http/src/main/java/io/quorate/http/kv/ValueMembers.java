package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import java.util.Base64;
import tools.jackson.databind.JsonNode;

/**
 * Parses the JSON members {@code key} or {@code keyBase64}, {@code value} or {@code valueBase64}, and {@code
 * contentType}.
 */
final class ValueMembers {
    private ValueMembers() {}

    /** The object must come from {@link io.quorate.platform.text.JsonDocuments}, which makes every value a string. */
    static Value value(JsonNode object) {
        JsonNode text = object.path("value");
        JsonNode base64 = object.path("valueBase64");
        if (text.isMissingNode() == base64.isMissingNode()) {
            throw ProblemException.badRequest("Exactly one of value and valueBase64 is required.");
        }
        return base64.isMissingNode()
                ? textValue(object, text("The value", text))
                : Value.raw(bytes("valueBase64", base64), contentType(object));
    }

    private static Value textValue(JsonNode object, String text) {
        return object.has("contentType") ? Value.raw(Bytes.utf8(text), contentType(object)) : Value.json(text);
    }

    private static String text(String what, JsonNode text) {
        if (JsonValue.hasLoneSurrogate(text.stringValue())) {
            throw ProblemException.badRequest(
                    what + " contains an unpaired surrogate, which cannot be encoded as UTF-8.");
        }
        return text.stringValue();
    }

    private static Bytes bytes(String name, JsonNode base64) {
        if (!base64.isString()) {
            throw ProblemException.badRequest(name + " must be a Base64 string.");
        }
        try {
            return Bytes.wrap(Base64.getDecoder().decode(base64.stringValue()));
        } catch (IllegalArgumentException malformed) {
            throw ProblemException.badRequest(name + " is not valid Base64.");
        }
    }

    private static String contentType(JsonNode object) {
        JsonNode type = object.path("contentType");
        if (type.isMissingNode()) {
            return MediaTypes.OCTET_STREAM;
        }
        if (!type.isString() || !Value.isStorableType(type.stringValue())) {
            throw ProblemException.badRequest("contentType must be a string of printable ASCII.");
        }
        return MediaTypes.stored(type.stringValue());
    }

    static Bytes key(JsonNode object) {
        JsonNode text = object.path("key");
        JsonNode base64 = object.path("keyBase64");
        if (text.isMissingNode() == base64.isMissingNode()) {
            throw ProblemException.badRequest("Exactly one of key and keyBase64 is required.");
        }
        if (base64.isMissingNode() && !text.isString()) {
            throw ProblemException.badRequest("key must be a string.");
        }
        return base64.isMissingNode() ? Bytes.utf8(text("The key", text)) : bytes("keyBase64", base64);
    }
}
