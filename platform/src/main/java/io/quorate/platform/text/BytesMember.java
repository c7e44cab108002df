package io.quorate.platform.text;

import io.quorate.api.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import tools.jackson.databind.JsonNode;

/** A byte string in a JSON object: text in the member {@code <name>}, or binary data in {@code <name>Base64}. */
public sealed interface BytesMember {
    record Present(Bytes bytes) implements BytesMember {}

    record BothOrNeither() implements BytesMember {}

    record NotBase64() implements BytesMember {}

    /** The text contains an unpaired surrogate, which UTF-8 cannot encode. */
    record UnpairedSurrogate() implements BytesMember {}

    /** Reads the member. As in a {@code PUT}, a JSON value other than a string is read as its JSON text. */
    static BytesMember of(JsonNode object, String name) {
        JsonNode text = object.path(name);
        JsonNode base64 = object.path(name + "Base64");
        if (text.isMissingNode() == base64.isMissingNode()) {
            return new BothOrNeither();
        }
        return text.isMissingNode() ? decoded(base64) : encoded(text);
    }

    private static BytesMember decoded(JsonNode base64) {
        try {
            return base64.isString()
                    ? new Present(Bytes.wrap(Base64.getDecoder().decode(base64.stringValue())))
                    : new NotBase64();
        } catch (IllegalArgumentException malformed) {
            return new NotBase64();
        }
    }

    private static BytesMember encoded(JsonNode text) {
        String content = text.isString() ? text.stringValue() : text.toString();
        return StandardCharsets.UTF_8.newEncoder().canEncode(content)
                ? new Present(Bytes.utf8(content))
                : new UnpairedSurrogate();
    }
}
