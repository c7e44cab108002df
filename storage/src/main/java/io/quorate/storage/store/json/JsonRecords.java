package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.key.Key;
import io.quorate.core.wire.MalformedException;
import io.quorate.platform.text.JsonDocuments;
import io.quorate.platform.text.MalformedJsonException;
import io.quorate.platform.text.TextDecoding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The content of a key file: a JSON object on one line. Thread-safe.
 *
 * <p>It has {@code value}, or {@code valueBase64} if the value is not UTF-8. Optional members are {@code revision},
 * {@code contentType} (which implies a raw value unless {@code form} is {@code json}), {@code modified} and {@code
 * expires} (ISO 8601), {@code origin} (the cluster or import that the record came from), and {@code key} or {@code keyBase64} if the file name is hashed. Unknown members
 * are ignored in a store's own files and rejected in imported ones.
 */
final class JsonRecords {
    static final int MAX_FILE_BYTES = 128 << 20;

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(MAX_FILE_BYTES)
                            .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final List<String> MEMBERS = List.of(
            "value",
            "valueBase64",
            "key",
            "keyBase64",
            "contentType",
            "form",
            "revision",
            "modified",
            "origin",
            "expires");
    private static final DefaultPrettyPrinter.NopIndenter ONE_LINE = new DefaultPrettyPrinter.NopIndenter();
    private static final ObjectWriter WRITER = MAPPER.writer()
            .with(new DefaultPrettyPrinter(Separators.createDefaultInstance()
                            .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                            .withObjectEntrySpacing(Separators.Spacing.AFTER))
                    .withObjectIndenter(ONE_LINE));

    private JsonRecords() {}

    static Bytes encode(Bytes key, Record record) {
        ObjectNode file = MAPPER.createObjectNode();
        Value value = record.value();
        putBytes(file, "value", value.bytes());
        put(
                file,
                "revision",
                !record.revision().equals(Revision.NONE),
                record.revision().toString());
        put(
                file,
                "contentType",
                value.form() == ValueForm.RAW || !value.contentType().isEmpty(),
                value.contentType());
        put(file, "form", value.form() == ValueForm.JSON && !value.contentType().isEmpty(), "json");
        put(file, "modified", record.modifiedMillis() != 0, time(record.modifiedMillis()));
        put(file, "expires", record.expiresMillis() != Record.NEVER, time(record.expiresMillis()));
        put(file, "origin", !record.origin().isEmpty(), record.origin());
        if (JsonNames.isHashed(JsonNames.of(key))) {
            putBytes(file, "key", key);
        }
        Bytes content = Bytes.wrap((WRITER.writeValueAsString(file) + "\n").getBytes(StandardCharsets.UTF_8));
        if (content.length() > MAX_FILE_BYTES) {
            throw new IllegalArgumentException(
                    "the file for key " + Key.text(key) + " is too large: " + content.length() + " bytes");
        }
        return content;
    }

    /** Throws {@link MalformedException} if the content is not a record for this key. */
    static Record decode(Bytes key, Bytes content) {
        try {
            JsonNode file = MAPPER.readTree(content.toArray());
            if (JsonNames.isHashed(JsonNames.of(key)) && !Objects.equals(bytes(file, "key"), key)) {
                throw new MalformedException("the file belongs to another key");
            }
            return record(file);
        } catch (JacksonException | DateTimeException | ArithmeticException | IllegalArgumentException e) {
            throw new MalformedException("invalid JSON record: " + firstLine(e));
        }
    }

    /**
     * Decodes a file written by another program. A non-string value is imported as its JSON text. Returns empty if the
     * file is not a key file; throws {@link MalformedException}.
     */
    static Optional<KeyedRecord> decodeForeign(String name, Bytes content, Predicate<String> ignores) {
        boolean mayBeNonKey = JsonNames.mayBeNonKey(name);
        try {
            JsonNode file = JsonDocuments.only(TextDecoding.decode(content));
            if (mayBeNonKey && !file.has("value") && !file.has("valueBase64")) {
                return Optional.empty();
            }
            requireMembers(file, ignores);
            if (!StandardCharsets.UTF_8
                    .newEncoder()
                    .canEncode(file.path("value").asString(""))) {
                throw new MalformedException("the value contains an unpaired surrogate");
            }
            Record record = record(file);
            if (CollectionType.of(record.value()).isPresent()) {
                throw new MalformedException(
                        "the file is part of a Redis collection; export it from the running cluster");
            }
            return Optional.of(new KeyedRecord(foreignKey(name, file), record));
        } catch (IOException | MalformedJsonException | DateTimeException | IllegalArgumentException e) {
            if (mayBeNonKey) {
                return Optional.empty();
            }
            throw new MalformedException("invalid JSON record: " + firstLine(e));
        }
    }

    /** Rejects unknown members, whose meaning (a TTL, for example) would otherwise be silently lost. */
    private static void requireMembers(JsonNode file, Predicate<String> ignores) {
        for (String name : file.propertyNames()) {
            if (!MEMBERS.contains(name) && !ignores.test(name)) {
                throw new MalformedException("unknown member '" + name + "'; expected one of "
                        + String.join(", ", MEMBERS) + " (a time such as 2030-01-31T12:00:00Z), or add --ignore-extra");
            }
        }
    }

    private static Bytes foreignKey(String name, JsonNode file) {
        Bytes declared = bytes(file, "key");
        if (!JsonNames.isHashed(name)) {
            Bytes key = JsonNames.decodeForeign(name);
            if (declared != null && !declared.equals(key)) {
                throw new MalformedException("the file name encodes key " + Key.text(key)
                        + ", but the file contains key " + Key.text(declared));
            }
            return key;
        }
        if (declared == null || !JsonNames.of(declared).equals(name)) {
            throw new MalformedException("the file belongs to another key");
        }
        return declared;
    }

    private static Record record(JsonNode file) {
        Bytes bytes = bytes(file, "value");
        if (bytes == null) {
            throw new MalformedException("the file has neither value nor valueBase64");
        }
        String contentType = text(file, "contentType");
        boolean json = contentType == null || "json".equals(text(file, "form"));
        Value value = new Value(bytes, orEmpty(contentType), json ? ValueForm.JSON : ValueForm.RAW);
        String modified = text(file, "modified");
        String expires = text(file, "expires");
        return new Record(
                value,
                revision(text(file, "revision")),
                modified == null ? 0 : Instant.parse(modified).toEpochMilli(),
                expires == null ? Record.NEVER : Instant.parse(expires).toEpochMilli(),
                orEmpty(text(file, "origin")));
    }

    private static Revision revision(@Nullable String text) {
        return text == null
                ? Revision.NONE
                : Revision.parse(text).orElseThrow(() -> new MalformedException("invalid revision " + text));
    }

    private static void put(ObjectNode file, String name, boolean needed, String text) {
        if (needed) {
            file.put(name, text);
        }
    }

    private static void putBytes(ObjectNode file, String name, Bytes bytes) {
        Optional<String> text = bytes.asUtf8();
        if (text.isPresent()) {
            file.put(name, text.get());
        } else {
            file.put(name + "Base64", Base64.getEncoder().encodeToString(bytes.toArray()));
        }
    }

    private static @Nullable Bytes bytes(JsonNode file, String name) {
        String text = text(file, name);
        if (text != null) {
            return Bytes.utf8(text);
        }
        String base64 = text(file, name + "Base64");
        return base64 == null ? null : Bytes.wrap(Base64.getDecoder().decode(base64));
    }

    private static @Nullable String text(JsonNode file, String name) {
        JsonNode member = file.get(name);
        if (member == null) {
            return null;
        }
        if (!member.isString()) {
            throw new MalformedException("the member " + name + " is not a string");
        }
        return member.stringValue();
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    private static String firstLine(Exception e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }
}
