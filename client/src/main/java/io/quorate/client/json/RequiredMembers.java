package io.quorate.client.json;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import java.util.Base64;
import java.util.Optional;

/** Reads the members of an object that must be present. */
public record RequiredMembers(Json json) {
    /** A required member is missing or malformed. */
    public static final class MissingException extends Exception {
        public MissingException() {
            super("a member is missing", null, false, false);
        }
    }

    public String text(String name) throws MissingException {
        return json.text(name).orElseThrow(MissingException::new);
    }

    public long number(String name) throws MissingException {
        return json.number(name).orElseThrow(MissingException::new);
    }

    public Bytes key() throws MissingException {
        return bytes("key").orElseThrow(MissingException::new);
    }

    public Revision revision() throws MissingException {
        return Revision.parse(text("revision")).orElseThrow(MissingException::new);
    }

    /** Returns the value, if present. A raw value has a content type, and that of a collection is its summary. */
    public Optional<Value> value() throws MissingException {
        Optional<Json> collection = json.member("collection");
        if (collection.isPresent()) {
            return Optional.of(new RequiredMembers(collection.get()).summary().toValue());
        }
        return bytes("value")
                .map(bytes -> json.text("contentType")
                        .map(type -> Value.raw(bytes, type))
                        .orElseGet(() -> new Value(bytes, "", ValueForm.JSON)));
    }

    public CollectionSummary summary() throws MissingException {
        return new CollectionSummary(text("type"), number("length"));
    }

    /** Returns the bytes of {@code name}, or the decoded bytes of {@code <name>Base64}. */
    private Optional<Bytes> bytes(String name) throws MissingException {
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
