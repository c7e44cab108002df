package io.quorate.client.json;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;

/** Reads the members of an object that must be present. Use it only within {@link #parse}. */
public record RequiredMembers(Json json) {
    /** A required member is missing or malformed. */
    private static final class MissingException extends RuntimeException {
        MissingException() {
            super("a member is missing", null, false, false);
        }
    }

    /** Returns what the parser makes of the object; empty if a member that it requires is missing or malformed. */
    public static <T> Optional<T> parse(Json json, Function<RequiredMembers, T> parser) {
        try {
            return Optional.of(parser.apply(new RequiredMembers(json)));
        } catch (MissingException malformed) {
            return Optional.empty();
        }
    }

    public static <T> T required(Optional<T> member) {
        return member.orElseThrow(MissingException::new);
    }

    /** Rejects the object unless it meets a further condition. */
    public static void require(boolean isValid) {
        if (!isValid) {
            throw new MissingException();
        }
    }

    public String text(String name) {
        return json.text(name).orElseThrow(MissingException::new);
    }

    public long number(String name) {
        return json.number(name).orElseThrow(MissingException::new);
    }

    public Bytes key() {
        return required(bytes("key"));
    }

    public Revision revision() {
        return Revision.parse(text("revision")).orElseThrow(MissingException::new);
    }

    /** Returns the value, if present. A raw value has a content type, and that of a collection is its summary. */
    public Optional<Value> value() {
        Optional<Json> collection = json.member("collection");
        if (collection.isPresent()) {
            return Optional.of(new RequiredMembers(collection.get()).summary().toValue());
        }
        return bytes("value")
                .map(bytes -> json.text("contentType")
                        .map(type -> Value.raw(bytes, type))
                        .orElseGet(() -> new Value(bytes, "", ValueForm.JSON)));
    }

    public CollectionSummary summary() {
        return new CollectionSummary(text("type"), number("length"));
    }

    /** Returns the bytes of {@code name}, or the decoded bytes of {@code <name>Base64}. */
    public Optional<Bytes> bytes(String name) {
        Optional<String> text = json.text(name);
        if (text.isPresent()) {
            return text.map(Bytes::utf8);
        }
        try {
            return json.text(name + "Base64")
                    .map(base64 -> Bytes.wrap(Base64.getDecoder().decode(base64)));
        } catch (IllegalArgumentException malformed) {
            throw new MissingException();
        }
    }
}
