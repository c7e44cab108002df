package io.quorate.client.protocol;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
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

/** Writes batches as HTTP requests; throws for arguments that have no form in HTTP. */
public final class BatchRequests {
    /** The longest body that is sent: a worker takes at most 6 MiB and 1 KiB. */
    public static final int MAX_BODY_BYTES = 8 << 20;

    /** The longest answer that is taken: a worker's has 4 MiB of values, as JSON, and 128 keys. */
    public static final int MAX_RESPONSE_BYTES = 32 << 20;

    /** A tag that no key has, for a condition that lists no revisions and so never holds. */
    private static final String NO_TAG = "\"\"";

    private BatchRequests() {}

    /** Whether the keys and values alone are longer than a body may be. */
    public static boolean exceedsBodyLimit(List<BatchItem> items) {
        return items.stream().mapToLong(BatchRequests::bytes).sum() > MAX_BODY_BYTES;
    }

    private static long bytes(BatchItem item) {
        long value = item instanceof BatchItem.Write write && write.command() instanceof Command.Put put
                ? put.value().bytes().length()
                : 0;
        return item.key().length() + value;
    }

    /**
     * The request of a batch.
     *
     * @param atomic whether it is done as a whole or not at all
     * @param idempotencyKey the name of the batch
     * @throws IllegalArgumentException for what cannot be asked over HTTP
     */
    public static WireRequest batch(List<BatchItem> items, boolean atomic, String idempotencyKey) {
        String body = items.stream()
                .map(BatchRequests::json)
                .collect(Collectors.joining(",", "{\"atomic\":" + atomic + ",\"items\":[", "]}"));
        return new WireRequest(
                "POST",
                "/batch",
                Map.of(Header.CONTENT_TYPE, KeyRequests.JSON, Header.IDEMPOTENCY_KEY, idempotencyKey),
                Optional.of(Bytes.utf8(body)));
    }

    private static String json(BatchItem item) {
        StringBuilder json = new StringBuilder("{\"op\":").append(Json.quoted(item.op()));
        append(json, "key", item.key());
        if (item instanceof BatchItem.Write write) {
            appendArguments(json, write.command());
            KeyRequests.addCondition(
                    write.command().condition(),
                    NO_TAG,
                    tags -> append(json, "ifMatch", tags),
                    tags -> append(json, "ifNoneMatch", tags));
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

    private static void append(StringBuilder json, Value value) {
        if (value.form() == ValueForm.JSON) {
            append(json, "value", KeyRequests.text(value));
        } else {
            append(json, "value", value.bytes());
            append(json, "contentType", KeyRequests.storable(value.contentType()));
        }
    }

    /** Adds the bytes as text or, if they are none, as Base64 under another name. */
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
