package io.quorate.http.message;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.ByteArrayBuilder;

/** Writes JSON response bodies. */
public final class ResponseJson {
    private static final JsonFactory FACTORY = new JsonFactory();
    private static final int INITIAL_BYTES = 256;

    private ResponseJson() {}

    /** Returns an object with the members that the consumer writes. */
    public static Bytes object(Consumer<JsonGenerator> members) {
        try (ByteArrayBuilder target = new ByteArrayBuilder(INITIAL_BYTES);
                JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), target)) {
            json.writeStartObject();
            members.accept(json);
            json.writeEndObject();
            json.flush();
            return Bytes.wrap(target.toByteArray());
        }
    }

    /** Writes bytes as a string, or in Base64 as {@code <name>Base64} if they are not UTF-8. */
    public static void bytes(JsonGenerator json, String name, Bytes bytes) {
        if (bytes.isUtf8()) {
            json.writeName(name).writeUTF8String(bytes.toArray(), 0, bytes.length());
        } else {
            byte[] encoded = Base64.getEncoder().encode(bytes.toArray());
            json.writeName(name + "Base64").writeRawUTF8String(encoded, 0, encoded.length);
        }
    }

    /** Writes the name in a stored key as the member {@code key}. */
    public static void key(JsonGenerator json, Bytes storedKey) {
        bytes(json, "key", Database.of(storedKey).name(storedKey));
    }

    /** Writes the value as a string, or null if it is absent. */
    public static void orNull(JsonGenerator json, String name, Optional<?> value) {
        json.writeStringProperty(name, value.map(Object::toString).orElse(null));
    }

    public static void strings(JsonGenerator json, String name, Iterable<String> values) {
        json.writeArrayPropertyStart(name);
        values.forEach(json::writeString);
        json.writeEndArray();
    }

    public static <T> void objects(JsonGenerator json, String name, Iterable<T> values, Consumer<T> members) {
        json.writeArrayPropertyStart(name);
        for (T value : values) {
            json.writeStartObject();
            members.accept(value);
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
