package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import java.util.Base64;
import tools.jackson.databind.JsonNode;

/**
 * Parses the JSON members {@code key} or {@code keyBase64}, {@code value} or {@code valueBase64}, and {@code
 * contentType}, for requests and for the records of an import.
 */
public final class ValueMembers {
    private ValueMembers() {}

    /** The object must come from {@link io.quorate.platform.text.JsonDocuments}, which makes every value a string. */
    public static Value value(JsonNode object) {
        Bytes bytes = bytes(object, "value", "valueBase64");
        return object.has("value") && !object.has("contentType")
                ? new Value(bytes, "", ValueForm.JSON)
                : Value.raw(bytes, contentType(object));
    }

    public static Bytes key(JsonNode object) {
        return bytes(object, "key", "keyBase64");
    }

    /** Reads text from one member, or binary data from the other. */
    public static Bytes bytes(JsonNode object, String name, String base64Name) {
        JsonNode text = object.path(name);
        JsonNode base64 = object.path(base64Name);
        if (text.isMissingNode() == base64.isMissingNode()) {
            throw ProblemException.badRequest("Exactly one of " + name + " and " + base64Name + " is required.");
        }
        if (text.isMissingNode()) {
            return decoded(base64Name, base64);
        }
        if (!text.isString()) {
            throw ProblemException.badRequest(name + " must be a string.");
        }
        if (JsonValue.hasLoneSurrogate(text.stringValue())) {
            throw ProblemException.badRequest(
                    "The " + name + " contains an unpaired surrogate, which cannot be encoded as UTF-8.");
        }
        return Bytes.utf8(text.stringValue());
    }

    private static Bytes decoded(String name, JsonNode base64) {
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
}
