package io.quorate.http.search;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Reply;
import io.quorate.http.message.ResponseJson;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/** Writes the RESP3 replies of {@code FT.INFO} and {@code FT.SEARCH} as JSON. */
final class SearchJson {
    /** The field in which {@code FT.SEARCH} returns a whole document. */
    private static final String ROOT = "$";

    /** What {@code FT.INFO} has in place of a missing value. */
    private static final Reply ABSENT = Reply.bulk("N/A");

    private SearchJson() {}

    /** An index that the user may read only in part has only its name. One that was dropped meanwhile is left out. */
    static void indexes(JsonGenerator json, List<Reply> names, List<Reply> infos) {
        json.writeArrayPropertyStart("indexes");
        for (int at = 0; at < names.size(); at++) {
            Reply info = resp3(infos.get(at));
            if (info instanceof Reply.ErrorReply(String error) && !error.startsWith("NOPERM")) {
                continue;
            }
            json.writeStartObject();
            ResponseJson.bytes(json, "name", bytes(names.get(at)));
            if (info instanceof Reply.MapReply) {
                definition(json, info);
                statistics(json, info);
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void definition(JsonGenerator json, Reply info) {
        Reply definition = member(info, "index_definition");
        json.writeStringProperty("keyType", name(member(definition, "key_type")));
        ResponseJson.strings(
                json,
                "prefixes",
                items(member(definition, "prefixes")).stream()
                        .map(SearchJson::name)
                        .toList());
        ResponseJson.objects(json, "fields", items(member(info, "attributes")), field -> {
            json.writeStringProperty("name", name(member(field, "attribute")));
            json.writeStringProperty("identifier", name(member(field, "identifier")));
            json.writeStringProperty("type", name(member(field, "type")));
            if (member(field, "dim") instanceof Reply.Int(long dimensions)) {
                json.writeNumberProperty("dimensions", dimensions);
                json.writeStringProperty("vectorType", name(member(field, "data_type")));
            }
        });
    }

    private static void statistics(JsonGenerator json, Reply info) {
        number(json, "documents", member(info, "num_docs"));
        number(json, "sizeBytes", member(info, "size_bytes"));
        number(json, "pendingKeys", member(info, "pending_keys"));
        json.writeBooleanProperty("building", member(info, "indexing").equals(Reply.ONE));
        number(json, "progress", member(info, "percent_indexed"));
        Reply errors = member(info, "Index Errors");
        number(json, "failures", member(errors, "indexing failures"));
        Reply error = member(errors, "last indexing error");
        if (!error.equals(ABSENT)) {
            json.writeStringProperty("lastFailure", name(error));
        }
        Reply key = member(errors, "last indexing error key");
        if (!key.equals(ABSENT)) {
            ResponseJson.bytes(json, "lastFailureKey", bytes(key));
        }
    }

    static void results(JsonGenerator json, Reply reply) {
        number(json, "total", member(reply, "total_results"));
        ResponseJson.objects(json, "results", items(member(reply, "results")), result -> {
            ResponseJson.bytes(json, "key", bytes(member(result, "id")));
            number(json, "score", member(result, "score"));
            content(json, member(result, "extra_attributes"));
        });
    }

    /** Binary values have an object of their own, because any suffix could be part of a field's name. */
    private static void content(JsonGenerator json, Reply fields) {
        Map<String, String> texts = new LinkedHashMap<>();
        Map<String, String> binary = new LinkedHashMap<>();
        for (Map.Entry<Reply, Reply> field : entries(fields)) {
            if (field.getValue() instanceof Reply.Bulk(Bytes value)) {
                String name = name(field.getKey());
                Optional<String> text = value.asUtf8().filter(SearchJson::isPlainText);
                if (text.isEmpty()) {
                    binary.put(name, base64(value));
                } else if (name.equals(ROOT) && isDocument(text.get())) {
                    json.writeName("document").writeRawValue(text.get());
                } else {
                    texts.put(name, text.get());
                }
            }
        }
        object(json, "fields", texts);
        object(json, "fieldsBase64", binary);
    }

    private static boolean isPlainText(String text) {
        return text.chars().allMatch(each -> each >= ' ' || each == '\n' || each == '\r' || each == '\t');
    }

    /** A hash may have a field with the name of the root, and any text in it. */
    private static boolean isDocument(String text) {
        try (JsonParser parser = JsonMapper.shared().createParser(text)) {
            return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
        } catch (JacksonException malformed) {
            return false;
        }
    }

    private static void object(JsonGenerator json, String name, Map<String, String> members) {
        if (!members.isEmpty()) {
            json.writeObjectPropertyStart(name);
            members.forEach(json::writeStringProperty);
            json.writeEndObject();
        }
    }

    /** JSON has no infinite numbers, so such a score is left out. */
    private static void number(JsonGenerator json, String name, Reply number) {
        if (number instanceof Reply.Int(long integer)) {
            json.writeNumberProperty(name, integer);
        } else if (number instanceof Reply.DoubleReply(String text)
                && Character.isDigit(text.charAt(text.length() - 1))) {
            json.writeName(name).writeNumber(text);
        }
    }

    /** Returns text as it is, and other bytes as the command line shows them. */
    private static String name(Reply string) {
        Bytes bytes = bytes(string);
        return bytes.asUtf8().orElseGet(() -> "base64:" + base64(bytes));
    }

    private static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.toArray());
    }

    static Reply resp3(Reply reply) {
        return reply instanceof Reply.Versioned versioned ? versioned.resp3() : reply;
    }

    static Bytes bytes(Reply string) {
        return string instanceof Reply.Simple(String text) ? Bytes.utf8(text) : ((Reply.Bulk) string).bytes();
    }

    static List<Reply> items(Reply list) {
        return list instanceof Reply.SetReply(List<Reply> items) ? items : ((Reply.Array) list).items();
    }

    private static List<Map.Entry<Reply, Reply>> entries(Reply map) {
        return map instanceof Reply.MapReply(var entries) ? entries : List.of();
    }

    private static Reply member(Reply map, String name) {
        Bytes wanted = Bytes.utf8(name);
        return entries(map).stream()
                .filter(entry -> bytes(entry.getKey()).equals(wanted))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(Reply.NULL);
    }
}
