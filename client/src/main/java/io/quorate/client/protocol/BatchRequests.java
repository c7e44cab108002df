package io.quorate.client.protocol;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.client.BatchItem;
import io.quorate.client.http.Header;
import io.quorate.client.http.WireRequest;
import io.quorate.client.json.Json;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Encodes batches as HTTP requests. Throws for arguments that the HTTP API cannot express. */
public final class BatchRequests {
    /** The size limit of a request body. A worker accepts 1 KiB more. */
    public static final int MAX_BODY_BYTES = 8 << 20;

    /** The size limit of a response. A worker returns up to 4 MiB of values and 128 keys, plus JSON overhead. */
    public static final int MAX_RESPONSE_BYTES = 32 << 20;

    /** An entity tag that matches no key, for a condition with an empty list of revisions. */
    private static final String UNMATCHABLE_ETAG = "\"\"";

    /** A longer key is sent in Base64, because the escapes of JSON could make it six times as long. */
    private static final int MAX_TEXT_KEY_BYTES = 4_096;

    private static final String PATH = "/batch";

    private BatchRequests() {}

    public static boolean isBatch(WireRequest request) {
        return request.target().startsWith(PATH);
    }

    /** Whether the keys and values alone exceed the size limit of a request body. */
    public static boolean exceedsBodyLimit(List<BatchItem> items) {
        return items.stream().mapToLong(BatchRequests::bytes).sum() > MAX_BODY_BYTES;
    }

    /** Returns the size of the item's key and value. */
    public static long bytes(BatchItem item) {
        long value = item instanceof BatchItem.Write write && write.command() instanceof Command.Put put
                ? put.value().bytes().length()
                : 0;
        return item.key().length() + value;
    }

    /**
     * Encodes a batch.
     *
     * @throws IllegalArgumentException for an item that the HTTP API cannot express
     */
    public static WireRequest batch(List<BatchItem> items, boolean atomic, String idempotencyKey) {
        return batch(items, List.of(), atomic).withHeader(Header.IDEMPOTENCY_KEY, idempotencyKey);
    }

    /**
     * Encodes a batch without an idempotency key.
     *
     * @param databases that of each item; empty if they are in the database of the request
     */
    public static WireRequest batch(List<BatchItem> items, List<Integer> databases, boolean atomic) {
        return batch(
                IntStream.range(0, items.size())
                        .mapToObj(at -> json(items.get(at), databases.isEmpty() ? "" : ",\"db\":" + databases.get(at))),
                atomic);
    }

    /** Builds a request without an idempotency key from encoded items. */
    public static WireRequest batch(Stream<String> items, boolean atomic) {
        String body = items.collect(Collectors.joining(",", "{\"atomic\":" + atomic + ",\"items\":[", "]}"));
        return new WireRequest(
                "POST", PATH, Map.of(Header.CONTENT_TYPE, KeyRequests.JSON), Optional.of(Bytes.utf8(body)));
    }

    /** Encodes a command of a bulk write. The worker validates the value, so that a bad one fails only its own command. */
    public static String bulkItem(Command command) {
        if (command instanceof Command.Delete) {
            return json(new BatchItem.Write(command), "");
        }
        if (!(command instanceof Command.Put put)) {
            throw new IllegalArgumentException("a bulk write accepts only puts and deletes");
        }
        StringBuilder json = new StringBuilder("{\"op\":\"put\"");
        appendKey(json, put.key());
        append(json, "value", put.value().bytes());
        if (put.value().form() == ValueForm.RAW) {
            append(json, "contentType", put.value().contentType());
        }
        if (put.lifetime() instanceof Lifetime.Until until) {
            json.append(",\"expiresMillis\":").append(until.unixMillis());
        } else if (!(put.lifetime() instanceof Lifetime.Forever)) {
            append(json, "ttl", KeyRequests.ttl(put.lifetime()));
        }
        append(json, put.condition());
        return json.append('}').toString();
    }

    private static String json(BatchItem item, String database) {
        StringBuilder json =
                new StringBuilder("{\"op\":").append(Json.quoted(item.op())).append(database);
        appendKey(json, item.key());
        if (item instanceof BatchItem.Write write) {
            appendArguments(json, write.command());
            append(json, write.command().condition());
        }
        return json.append('}').toString();
    }

    private static void appendArguments(StringBuilder json, Command command) {
        if (command instanceof Command.Put put) {
            append(json, put.value());
            if (!(put.lifetime() instanceof Lifetime.Forever)) {
                append(json, "ttl", KeyRequests.ttl(put.lifetime()));
            }
        } else if (command instanceof Command.Add add) {
            json.append(",\"add\":").append(add.amount());
        } else if (command instanceof Command.Retime retime) {
            append(json, "ttl", KeyRequests.ttl(retime.lifetime()));
        }
    }

    private static void append(StringBuilder json, Condition condition) {
        KeyRequests.addCondition(
                condition,
                UNMATCHABLE_ETAG,
                tags -> append(json, "ifMatch", tags),
                tags -> append(json, "ifNoneMatch", tags));
    }

    private static void append(StringBuilder json, Value value) {
        if (value.form() == ValueForm.JSON) {
            append(json, "value", KeyRequests.text(value));
        } else {
            append(json, "value", value.bytes());
            append(json, "contentType", KeyRequests.normalizedContentType(value.contentType()));
        }
    }

    private static void appendKey(StringBuilder json, Bytes key) {
        if (key.length() > MAX_TEXT_KEY_BYTES) {
            append(json, "keyBase64", Base64.getEncoder().encodeToString(key.toArray()));
        } else {
            append(json, "key", key);
        }
    }

    /** Appends the bytes as a string, or as {@code <name>Base64} if they are not UTF-8. */
    private static void append(StringBuilder json, String name, Bytes bytes) {
        bytes.asUtf8()
                .ifPresentOrElse(
                        text -> append(json, name, text),
                        () -> append(json, name + "Base64", Base64.getEncoder().encodeToString(bytes.toArray())));
    }

    private static void append(StringBuilder json, String name, String text) {
        json.append(",\"").append(name).append("\":").append(Json.quoted(text));
    }
}
