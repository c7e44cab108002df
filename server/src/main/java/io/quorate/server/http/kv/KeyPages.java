package io.quorate.server.http.kv;

import io.quorate.api.Bytes;
import io.quorate.core.port.WorkerService.KeyPage;
import io.quorate.core.port.WorkerService.KeyQuery;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.Query;
import io.quorate.server.http.exchange.RequestKeys;
import io.quorate.server.http.exchange.ResponseJson;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** {@code /keys}: lists of the keys that workers hold, as they are asked for and answered. */
public final class KeyPages {
    public static final List<String> PARAMETERS = List.of("prefix", "limit", "cursor");
    private static final int MAX_LIMIT = 10_000;
    private static final int DEFAULT_LIMIT = 1_000;
    private static final int MAX_PAGE_BYTES = 4 << 20;

    private KeyPages() {}

    public static KeyQuery query(Query query) {
        Bytes prefix = RequestKeys.prefix(query);
        int limit = query.number("limit", 1, MAX_LIMIT, DEFAULT_LIMIT);
        return new KeyQuery(prefix, Cursors.last(query), limit);
    }

    /**
     * Answers a page, cut where it would be too long. A key that is not UTF-8 is an object with the member {@code
     * keyBase64}.
     *
     * @param more further members
     */
    public static void respond(Exchange exchange, KeyPage page, Consumer<JsonGenerator> more) {
        KeyPage truncated = truncated(page);
        exchange.json(200, json -> {
            json.writeArrayPropertyStart("keys");
            truncated.keys().forEach(key -> write(json, key));
            json.writeEndArray();
            json.writeNumberProperty("count", truncated.keys().size());
            if (truncated.more()) {
                json.writeStringProperty("cursor", cursorOf(truncated.keys().getLast()));
            }
            more.accept(json);
        });
    }

    private static KeyPage truncated(KeyPage page) {
        long bytes = 0;
        for (int i = 0; i < page.keys().size(); i++) {
            bytes += page.keys().get(i).length();
            if (bytes > MAX_PAGE_BYTES && i > 0) {
                return new KeyPage(page.keys().subList(0, i), true);
            }
        }
        return page.keys().isEmpty() ? new KeyPage(List.of(), false) : page;
    }

    /** The cursor that asks for the keys after this one. */
    public static String cursorOf(Bytes last) {
        return Cursors.ofLast(last);
    }

    private static void write(JsonGenerator json, Bytes key) {
        Optional<String> text = key.asUtf8();
        if (text.isPresent()) {
            json.writeString(text.get());
        } else {
            json.writeStartObject();
            ResponseJson.bytes(json, "key", key);
            json.writeEndObject();
        }
    }
}
