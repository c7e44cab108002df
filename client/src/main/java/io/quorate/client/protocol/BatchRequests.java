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
import java.util.stream.Collectors;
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

    /** Builds a request without an idempotency key from encoded items. */
    public static WireRequest batch(Scope scope, Stream<String> items, boolean atomic) {
        String body = items.collect(Collectors.joining(",", "{\"atomic\":" + atomic + ",\"items\":[", "]}"));
        return scope.select(WireRequest.of("POST", PATH))
                .withHeader(Header.CONTENT_TYPE, KeyRequests.JSON)
                .withBody(Bytes.utf8(body));
    }

    /**
     * Encodes an item.
     *
     * @param isBulk allows an absolute expiry time, and leaves it to the worker to validate the value, so that a bad one fails
     *     only its own command
     * @throws IllegalArgumentException for an item that the HTTP API cannot express
     */
    public static String item(Scope scope, BatchItem item, boolean isBulk) {
        StringBuilder json = new StringBuilder("{\"op\":").append(Json.quoted(item.op()));
        Target key = scope.target(item.key());
        if (scope.codec().isPresent()) {
            json.append(",\"db\":").append(key.database());
        }
        appendKey(json, key.name());
        if (item instanceof BatchItem.Write write) {
            appendArguments(json, write.command(), isBulk);
            Condition condition = write.command().condition();
            KeyRequests.tags(condition, UNMATCHABLE_ETAG)
                    .ifPresent(tags -> append(json, KeyRequests.isMatch(condition) ? "ifMatch" : "ifNoneMatch", tags));
        }
        return json.append('}').toString();
    }

    private static void appendArguments(StringBuilder json, Command command, boolean isBulk) {
        if (command instanceof Command.Put put) {
            appendValue(json, put.value(), isBulk);
            if (isBulk && put.lifetime() instanceof Lifetime.Until until) {
                json.append(",\"expiresMillis\":").append(until.unixMillis());
            } else if (!(put.lifetime() instanceof Lifetime.Forever)) {
                append(json, "ttl", KeyRequests.ttl(put.lifetime()));
            }
        } else if (command instanceof Command.Add add) {
            json.append(",\"add\":").append(add.amount());
        } else if (command instanceof Command.Retime retime) {
            append(json, "ttl", KeyRequests.ttl(retime.lifetime()));
        }
    }

    private static void appendValue(StringBuilder json, Value value, boolean isBulk) {
        if (value.form() == ValueForm.JSON && !isBulk) {
            append(json, "value", KeyRequests.text(value));
        } else {
            append(json, "value", value.bytes());
        }
        if (value.form() == ValueForm.RAW) {
            append(
                    json,
                    "contentType",
                    isBulk ? value.contentType() : KeyRequests.normalizedContentType(value.contentType()));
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
