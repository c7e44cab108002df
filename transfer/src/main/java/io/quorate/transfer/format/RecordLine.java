package io.quorate.transfer.format;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.api.json.ElementJson;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a key as a JSON object with the members {@code db}, {@code key} or {@code keyBase64}, {@code value} or
 * {@code valueBase64}, {@code contentType} (for raw values), {@code revision}, and {@code expiresMillis} (for keys with
 * a TTL).
 *
 * <p>A collection has {@code type} and {@code elements} instead of a value. A
 * large one takes several lines, with {@code part} counting from 0 and {@code more} on all but the last.
 *
 * <p>The search indexes of a database are a line with {@code db} and {@code indexesBase64}, and the libraries of functions one with
 * {@code functionsBase64}.
 */
public final class RecordLine {
    static final String INDEXES = "indexesBase64";
    static final String FUNCTIONS = "functionsBase64";

    private static final JsonMapper MAPPER = new JsonMapper();

    private RecordLine() {}

    /** Writes the line of a string or of definitions, or the lines of a collection, and closes the key. */
    public static void write(Item item, OutputStream out) throws IOException {
        ObjectNode line = MAPPER.createObjectNode();
        switch (item) {
            case Item.Key(int database, WholeKey whole) -> {
                try (whole) {
                    write(database, whole, out);
                }
                return;
            }
            case Item.Indexes indexes ->
                line.put("db", indexes.database())
                        .put(INDEXES, indexes.catalog().encode().bytes().toArray());
            case Item.Libraries libraries ->
                line.put(FUNCTIONS, libraries.dump().toArray());
            case Item.Rejected rejected -> throw new IOException(rejected.reason());
        }
        out.write(MAPPER.writeValueAsBytes(line));
        out.write('\n');
    }

    private static void write(int database, WholeKey whole, OutputStream out) throws IOException {
        int parts = whole.elements().map(ElementSpool::chunks).orElse(1);
        for (int part = 0; part < parts; part++) {
            ObjectNode line = MAPPER.createObjectNode().put("db", database);
            put(line, "key", whole.key());
            whole.elements()
                    .ifPresentOrElse(
                            all -> line.put("type", all.summary().type()),
                            () -> putValue(line, whole.record().value()));
            line.put("revision", whole.record().revision().toString());
            if (whole.record().expiresMillis() != Record.NEVER) {
                line.put("expiresMillis", whole.record().expiresMillis());
            }
            if (parts > 1) {
                line.put("part", part).put("more", part < parts - 1);
            }
            byte[] members = MAPPER.writeValueAsString(line).getBytes(StandardCharsets.UTF_8);
            out.write(members, 0, members.length - 1);
            // The mapper would copy a large element several times.
            if (whole.elements().isPresent()) {
                out.write(",\"elements\":".getBytes(StandardCharsets.UTF_8));
                out.write(ElementJson.write(whole.elements().get().chunk(part)).getBytes(StandardCharsets.UTF_8));
            }
            out.write('}');
            out.write('\n');
        }
    }

    /** Adds the bytes as a string, or as {@code <name>Base64} if they are not UTF-8. */
    public static void put(ObjectNode object, String name, Bytes bytes) {
        bytes.asUtf8()
                .ifPresentOrElse(
                        text -> object.put(name, text),
                        () -> object.put(name + "Base64", Base64.getEncoder().encodeToString(bytes.toArray())));
    }

    private static void putValue(ObjectNode object, Value value) {
        put(object, "value", value.bytes());
        if (value.form() == ValueForm.RAW) {
            object.put("contentType", value.contentType());
        }
    }
}
